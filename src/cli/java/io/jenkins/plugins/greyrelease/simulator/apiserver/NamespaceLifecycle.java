package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.validation.ApiRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes the contents of a terminating Namespace and then the Namespace, and rejects new objects in it. */
final class NamespaceLifecycle {

    private static final String WHO = "namespace-controller";

    /** The real controller also waits this long before it starts, and between its attempts. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    private final SimulatedApi api;
    private final ChangeLog changeLog;
    private final Scheduler time;
    private final Set<String> deleted = new HashSet<>();

    NamespaceLifecycle(SimulatedApi api, ChangeLog changeLog, Scheduler time) {
        this.api = api;
        this.changeLog = changeLog;
        this.time = time;
    }

    /** Called after a request to delete the Namespace has been accepted. */
    void terminate(String name) {
        time.after(DELAY, () -> {
            GenericKubernetesResource namespace = changeLog.store().find(Kind.NAMESPACE, null, name);
            KnownKinds.stored().stream().filter(Kind::namespaced).forEach(kind -> deleteAll(kind, name));
            if (KnownKinds.stored().stream()
                    .anyMatch(kind -> kind.namespaced()
                            && !changeLog.store().list(kind, name).isEmpty())) {
                terminate(name);
            } else if (namespace != null) {
                deleted.add(name);
                changeLog.remove(WHO, Kind.NAMESPACE, namespace);
            }
        });
    }

    private void deleteAll(Kind<?> kind, String namespace) {
        for (HasMetadata each : List.copyOf(changeLog.store().list(kind, namespace))) {
            api.delete(WHO, kind, namespace, each.getMetadata().getName(), DeleteOptions.BACKGROUND);
        }
    }

    /** A namespace that was never stored is assumed to exist. */
    void admit(ApiRequest request) {
        String name = request.namespace();
        HasMetadata namespace = changeLog.store().find(Kind.NAMESPACE, null, name);
        if (namespace == null && deleted.contains(name)) {
            throw request.refuse(Reason.NOT_FOUND, 404, "namespaces \"" + name + "\" not found");
        }
        if (namespace != null && namespace.getMetadata().getDeletionTimestamp() != null) {
            throw request.forbidden(
                    "unable to create new content in namespace " + name + " because it is being terminated");
        }
    }
}
