package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.validation.ApiDefaults;
import io.jenkins.plugins.greyrelease.simulator.validation.ApiRequest;
import io.jenkins.plugins.greyrelease.simulator.validation.CustomResources;
import io.jenkins.plugins.greyrelease.simulator.validation.Validation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Implements the create and update operations. A {@linkplain Drafts draft} passes through defaulting, admission and
 * validation, and is then stored in the change log.
 */
final class ObjectWriter {

    /** The alphabet of generated names. It has no vowels, to avoid forming words. */
    private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";

    private static final int SUFFIX_LENGTH = 5;
    private static final int MAX_BASE_LENGTH = 63 - SUFFIX_LENGTH;

    private final ChangeLog changeLog;
    private final Scheduler time;
    private final RandomGenerator random;
    private final List<AdmissionWebhook> webhooks = new ArrayList<>();
    private final PodAdmission plugins;
    private KubernetesVersion kubernetes = KubernetesVersion.UNKNOWN;
    private Set<String> namespaces;

    ObjectWriter(ChangeLog changeLog, Scheduler time, RandomGenerator random) {
        this.changeLog = changeLog;
        this.time = time;
        this.random = random;
        this.plugins = new PodAdmission(changeLog);
    }

    void webhook(AdmissionWebhook webhook) {
        webhooks.add(webhook);
    }

    KubernetesVersion kubernetes() {
        return kubernetes;
    }

    void kubernetes(KubernetesVersion version) {
        kubernetes = version;
    }

    void namespaces(Set<String> known) {
        namespaces = Set.copyOf(known);
    }

    /** The current virtual time as an API timestamp. */
    String now() {
        return ApiTimes.text(time.now());
    }

    <T extends HasMetadata> T create(ApiRequest original, Kind<T> kind, T object, boolean dryRun) {
        if (kind.namespaced() && namespaces != null && !namespaces.contains(original.namespace())) {
            throw original.refuse(Reason.NOT_FOUND, 404, "namespaces \"" + original.namespace() + "\" not found");
        }
        ApiRequest request =
                original.name() == null || original.name().isEmpty() ? generated(original, kind, object) : original;
        T decoded = VersionFilter.apply(kubernetes, request, object, dryRun);
        T draft = Drafts.of(decoded, ObjectMetadata.forNewObject(object, request, uid(), now()));
        resetStatus(draft);
        draft = admit(request, null, plugins.filled(request, ApiDefaults.of(draft)));
        TemplateGeneration.assign(null, draft);
        Validation.created(request, draft);
        plugins.check(request, draft);
        if (changeLog.store().find(kind, request.namespace(), request.name()) != null) {
            throw request.alreadyExists();
        }
        ObjectMetadata.recordManager(draft, request.who(), "", now());
        return dryRun ? draft : changeLog.put(request.who(), "create", kind, draft);
    }

    /** Replaces everything except the status. */
    <T extends HasMetadata> T update(ApiRequest request, Kind<T> kind, T wanted, boolean dryRun) {
        T current = current(request, kind);
        ObjectMeta given = wanted.getMetadata();
        precondition(request, current, given);
        T decoded = VersionFilter.apply(kubernetes, request, wanted, dryRun);
        T draft = Drafts.of(decoded, ObjectMetadata.changed(current.getMetadata(), given));
        if (ObjectShape.has(kind.type(), "status")) {
            ObjectShape.set(draft, "status", ObjectShape.get(current, "status"));
        }
        draft = admit(request, current, ApiDefaults.of(draft, current));
        TemplateGeneration.assign(current, draft);
        boolean newSpec = !Objects.equals(ObjectShape.get(current, "spec"), ObjectShape.get(draft, "spec"));
        Validation.updated(request, current, draft, given.getResourceVersion() != null, newSpec);
        if (!newSpec && draft.equals(current)) {
            return current;
        }
        if (ObjectMetadata.hasGeneration(draft) && (newSpec || ObjectMetadata.annotationsCount(current, draft))) {
            ObjectMetadata.raiseGeneration(draft);
        }
        String subresource = request.verb().equals("scale") ? "scale" : "";
        ObjectMetadata.recordManager(draft, request.who(), subresource, now());
        if (dryRun) {
            return draft;
        }
        if (finished(draft)) {
            changeLog.remove(request.who(), kind, draft);
            return draft;
        }
        return changeLog.put(request.who(), request.verb(), kind, draft);
    }

    /**
     * Replaces the status. For a Deployment, also replaces the annotations, because the Deployment controller stores
     * the revision in an annotation.
     */
    <T extends HasMetadata> T status(ApiRequest request, Kind<T> kind, T wanted) {
        T current = current(request, kind);
        if (!ObjectShape.has(kind.type(), "status")) {
            throw request.notFound();
        }
        precondition(request, current, wanted.getMetadata());
        Object status = ObjectShape.get(wanted, "status");
        if (wanted instanceof GenericKubernetesResource) {
            status = CustomResources.storedStatus(status);
        }
        Map<String, String> oldAnnotations = current.getMetadata().getAnnotations();
        Map<String, String> annotations =
                current instanceof Deployment ? wanted.getMetadata().getAnnotations() : oldAnnotations;
        if (Objects.equals(status, ObjectShape.get(current, "status")) && Objects.equals(annotations, oldAnnotations)) {
            return current;
        }
        T draft = Drafts.of(current);
        ObjectShape.set(draft, "status", status);
        draft.getMetadata().setAnnotations(annotations);
        ObjectMetadata.recordManager(draft, request.who(), "status", now());
        return changeLog.put(request.who(), "status", kind, draft);
    }

    /**
     * Implements the binding subresource. Assigns the pod to a node without applying defaults or calling the pod
     * webhooks.
     */
    Pod bind(ApiRequest request, String node) {
        Pod current = current(request, Kind.POD);
        String bound = current.getSpec().getNodeName();
        if (bound != null && !bound.isEmpty()) {
            throw request.conflict("pod " + request.name() + " is already assigned to node \"" + bound + "\"");
        }
        Pod draft = Drafts.of(current);
        draft.setSpec(ObjectShape.with(current.getSpec(), "nodeName", node));
        return changeLog.put(request.who(), "update", Kind.POD, draft);
    }

    <T extends HasMetadata> T current(ApiRequest request, Kind<T> kind) {
        T current = changeLog.store().find(kind, request.namespace(), request.name());
        if (current == null) {
            throw request.notFound();
        }
        return current;
    }

    /** Whether the object is being deleted and no finalizer or grace period remains. */
    static boolean finished(HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        Long grace = meta.getDeletionGracePeriodSeconds();
        return meta.getDeletionTimestamp() != null && meta.getFinalizers().isEmpty() && (grace == null || grace == 0);
    }

    private static void precondition(ApiRequest request, HasMetadata current, ObjectMeta given) {
        ObjectMeta currentMeta = current.getMetadata();
        if (given.getUid() != null && !given.getUid().equals(currentMeta.getUid())) {
            throw request.conflict("Precondition failed: UID in precondition: " + given.getUid()
                    + ", UID in object meta: " + currentMeta.getUid());
        }
        String version = given.getResourceVersion();
        if (version != null && !version.isEmpty() && !version.equals(currentMeta.getResourceVersion())) {
            throw request.stale();
        }
    }

    private <T extends HasMetadata> T admit(ApiRequest request, T before, T after) {
        HasMetadata admitted = after;
        try {
            for (AdmissionWebhook webhook : webhooks) {
                admitted = webhook.admit(request.who(), before, admitted);
            }
        } catch (AdmissionWebhook.Denied e) {
            throw request.forbidden("admission webhook denied the request: " + e.getMessage());
        }
        if (admitted == after) {
            return after;
        }
        @SuppressWarnings("unchecked")
        T changed = (T) ApiDefaults.of(admitted);
        return Drafts.of(changed); // Copy the result, because the webhook might still hold a reference to it.
    }

    /**
     * Discards any status that the client sent with a new object. Nodes are exempt, because a kubelet sends the status
     * when it registers the node.
     */
    private static void resetStatus(HasMetadata draft) {
        if (draft instanceof Pod pod) {
            pod.setStatus(new PodStatus());
            pod.getStatus().setPhase("Pending");
        } else if (ObjectShape.has(draft.getClass(), "status")
                && !draft.getKind().equals("Node")) {
            ObjectShape.set(draft, "status", null);
        }
    }

    private ApiRequest generated(ApiRequest original, Kind<?> kind, HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        String base = meta == null ? null : meta.getGenerateName();
        if (base == null || base.isEmpty()) {
            throw original.invalid("metadata.name: Required value: name or generateName is required");
        }
        String start = base.substring(0, Math.min(base.length(), MAX_BASE_LENGTH));
        ApiRequest named = original.named(start + suffix());
        while (changeLog.store().find(kind, original.namespace(), named.name()) != null) {
            named = original.named(start + suffix());
        }
        return named;
    }

    private String suffix() {
        StringBuilder suffix = new StringBuilder();
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            suffix.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return suffix.toString();
    }

    private String uid() {
        long high = random.nextLong() & 0xffffffffffff0fffL | 0x4000L;
        long low = random.nextLong() & 0x3fffffffffffffffL | 0x8000000000000000L;
        return new UUID(high, low).toString();
    }
}
