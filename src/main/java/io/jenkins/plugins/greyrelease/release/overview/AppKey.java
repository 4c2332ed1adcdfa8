package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;

/** Identifies an app by its namespace and name. */
public record AppKey(String namespace, String app) implements Comparable<AppKey> {

    /** Returns the key for a workload. The app has the same name as the workload. */
    public static AppKey of(HasMetadata workload) {
        return new AppKey(
                workload.getMetadata().getNamespace(), workload.getMetadata().getName());
    }

    /** Returns the qualified name, such as {@code shop/cart}. */
    public String describe() {
        return namespace + "/" + app;
    }

    /** Like {@link #describe()}, with the kind unless it is Deployment: {@code shop/statefulset/db}. */
    public String describe(WorkloadKind kind) {
        return namespace + "/" + kind.app(app);
    }

    @Override
    public int compareTo(AppKey other) {
        return describe().compareTo(other.describe());
    }
}
