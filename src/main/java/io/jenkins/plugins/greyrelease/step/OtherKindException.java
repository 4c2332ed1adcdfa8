package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;

/** Thrown when the app that a release step targets exists only as another kind of workload. */
public final class OtherKindException extends RefusedException {
    private static final long serialVersionUID = 1L;

    private final WorkloadKind found;

    public OtherKindException(String namespace, AppName requested, WorkloadKind found) {
        super(namespace + "/" + requested.name() + " is a " + found.title() + ", not a "
                + requested.kind().title() + ". Set 'app' to '" + found.app(requested.name())
                + "'. Nothing was changed");
        this.found = found;
    }

    public WorkloadKind found() {
        return found;
    }
}
