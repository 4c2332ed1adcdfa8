package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.simulator.validation.ApiRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The admission plugins that every API server enables: LimitRanger, ServiceAccount, Priority and ResourceQuota. */
final class PodAdmission {

    /** The built-in PriorityClasses. */
    private static final Map<String, Integer> SYSTEM_PRIORITIES =
            Map.of("system-cluster-critical", 2_000_000_000, "system-node-critical", 2_000_001_000);

    private final ObjectStore store;
    private final Quotas quotas;

    PodAdmission(ChangeLog changeLog) {
        this.store = changeLog.store();
        this.quotas = new Quotas(changeLog);
    }

    /** Applies the mutating plugins to a new object. */
    <T extends HasMetadata> T filled(ApiRequest request, T object) {
        if (!(object instanceof Pod pod)) {
            return object;
        }
        PodSpec given = pod.getSpec();
        if (given == null || given.getContainers().isEmpty()) {
            return object;
        }
        Pod filled = LimitRanges.defaulted(ranges(request), pod);
        PodSpec spec = priority(request, account(request, filled.getSpec()));
        @SuppressWarnings("unchecked")
        T same = (T) (spec == filled.getSpec() ? filled : ObjectShape.with(filled, "spec", spec));
        return same;
    }

    /** Rejects a new object that violates a LimitRange or quota. Runs after validation. */
    void check(ApiRequest request, HasMetadata object) {
        if (object instanceof Pod pod) {
            LimitRanges.check(request, ranges(request), pod);
        } else if (object instanceof PersistentVolumeClaim claim) {
            LimitRanges.check(request, ranges(request), claim);
        }
        quotas.admit(request, object);
    }

    private List<LimitRange> ranges(ApiRequest request) {
        return store.list(Kind.LIMIT_RANGE, request.namespace());
    }

    private PodSpec account(ApiRequest request, PodSpec spec) {
        String name = spec.getServiceAccountName();
        ServiceAccount account = store.find(Kind.SERVICE_ACCOUNT, request.namespace(), name);
        if (account == null && !name.equals("default")) {
            throw request.forbidden("error looking up service account " + request.namespace() + "/" + name
                    + ": serviceaccount \"" + name + "\" not found");
        }
        boolean secrets = account != null
                && spec.getImagePullSecrets().isEmpty()
                && !account.getImagePullSecrets().isEmpty();
        return secrets ? ObjectShape.with(spec, "imagePullSecrets", account.getImagePullSecrets()) : spec;
    }

    private PodSpec priority(ApiRequest request, PodSpec spec) {
        String name = spec.getPriorityClassName();
        if (name == null || name.isEmpty()) {
            PriorityClass globalDefault = store.list(Kind.PRIORITY_CLASS, null).stream()
                    .filter(each -> Boolean.TRUE.equals(each.getGlobalDefault()))
                    .min(Comparator.comparing(PriorityClass::getValue))
                    .orElse(null);
            return globalDefault == null
                    ? spec
                    : prioritized(
                            ObjectShape.with(
                                    spec,
                                    "priorityClassName",
                                    globalDefault.getMetadata().getName()),
                            globalDefault);
        }
        PriorityClass known = store.find(Kind.PRIORITY_CLASS, null, name);
        if (known != null) {
            return prioritized(spec, known);
        }
        if (!SYSTEM_PRIORITIES.containsKey(name)) {
            throw request.forbidden("no PriorityClass with name " + name + " was found");
        }
        return ObjectShape.with(spec, "priority", SYSTEM_PRIORITIES.get(name));
    }

    private static PodSpec prioritized(PodSpec spec, PriorityClass by) {
        PodSpec changed = ObjectShape.with(spec, "priority", by.getValue());
        return by.getPreemptionPolicy() == null
                ? changed
                : ObjectShape.with(changed, "preemptionPolicy", by.getPreemptionPolicy());
    }
}
