package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.List;
import java.util.Locale;

/** What the verdict of a gate leads to. */
public enum GateEnd {
    FAIL(Status.FAILURE),
    UNSTABLE(Status.UNSTABLE),
    CONTINUE(Status.SUCCESS),
    /** People decide, see {@link GateQuestion}. */
    ASK(Status.OPEN);

    /** Those of a gate that never asks. */
    static final List<GateEnd> WITHOUT_PEOPLE = List.of(FAIL, UNSTABLE, CONTINUE);

    private final Status status;

    GateEnd(Status status) {
        this.status = status;
    }

    Status status() {
        return status;
    }

    String words() {
        return name().toLowerCase(Locale.ROOT);
    }
}
