package io.jenkins.plugins.greyrelease.step.environment;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.SelectorText;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;

/** The labels and annotations of test environments. */
public final class EnvironmentLabels {

    private static final String PREFIX = ReleaseLabels.MANAGER + "/";

    /** A label on the namespace and on each object that the step writes into it. The value is the base's name. */
    static final String ENVIRONMENT = PREFIX + "environment";

    /** A label with the value {@code true} on each Secret of the base that may be copied. */
    public static final String COPYABLE = PREFIX + "copyable";

    /** Annotations on the namespace that hold the rest of the {@link EnvironmentOwner}. */
    static final String JOB = PREFIX + "environment-job";

    static final String BRANCH = PREFIX + "environment-branch";

    /** Annotations on the namespace that describe the newest build. */
    static final String BUILD = PREFIX + "environment-build";

    static final String BY = PREFIX + "environment-by";

    /** An annotation on the namespace: the ID of the step that uses the environment, or empty if it is only kept. */
    static final String HOLDER = PREFIX + "environment-holder";

    static final String EXPIRES = PREFIX + "environment-expires";

    /** An annotation on each object: the ID of the {@link EnvironmentSync} that last wrote it. */
    static final String SYNC = PREFIX + "environment-sync";

    /** An annotation on workloads that cannot be updated, and on pod templates. A new value replaces the pods. */
    static final String HASH = PREFIX + "environment-hash";

    /** Selects everything that has {@link #ENVIRONMENT}. */
    static final LabelSelector ALL = SelectorText.parse(ENVIRONMENT);

    private EnvironmentLabels() {}
}
