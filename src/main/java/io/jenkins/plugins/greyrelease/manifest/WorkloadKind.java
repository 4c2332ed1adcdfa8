package io.jenkins.plugins.greyrelease.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of workloads that can be released. Release records store the names of the constants. */
public enum WorkloadKind {
    DEPLOYMENT(Kind.DEPLOYMENT),
    STATEFUL_SET(Kind.STATEFUL_SET),
    DAEMON_SET(Kind.DAEMON_SET);

    private final Kind<?> kind;

    WorkloadKind(Kind<?> kind) {
        this.kind = kind;
    }

    /** Returns the kind of an object, or empty if the object is not a workload. */
    public static Optional<WorkloadKind> of(HasMetadata object) {
        return Stream.of(values())
                .filter(each -> each.kind.type().isInstance(object))
                .findFirst();
    }

    public Kind<HasMetadata> kind() {
        return kind.untyped();
    }

    /** Returns the name that manifests use, such as {@code StatefulSet}. */
    public String title() {
        return kind.kind();
    }

    /** Whether a new pod can start only after the old pod that it replaces is gone. There is no canary then. */
    public boolean updatesInPlace() {
        return this != DEPLOYMENT;
    }

    /** Returns the value of the parameter {@code app} for a workload of this kind. */
    public String app(String name) {
        return this == DEPLOYMENT ? name : kind.named(name);
    }
}
