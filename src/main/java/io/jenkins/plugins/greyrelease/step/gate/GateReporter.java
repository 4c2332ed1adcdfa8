package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.release.GateResult.State;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;

/** Reports the measurements of a gate to the enclosing release, for its page. Does nothing outside a release. */
final class GateReporter {
    private final StepEnvironment host;
    private final String step;
    private final Message subject;
    private Message newVersion = Message.NONE;
    private Message oldVersion = Message.NONE;
    private boolean hasEnded;

    /** @param subject what the gate measures */
    GateReporter(StepEnvironment host, String step, Message subject) {
        this.host = host;
        this.step = step;
        this.subject = subject;
    }

    synchronized void measured(Message ofNew, Message ofOld) {
        newVersion = ofNew;
        oldVersion = ofOld;
        report(State.MEASURING, "");
    }

    /** Reports the end with the last measurements. Only the first call has an effect. */
    synchronized void ended(State state, String reason) {
        report(state, reason);
        hasEnded = true;
    }

    void ended(GateVerdict verdict) {
        ended(verdict.state(), verdict.state() == State.INCONCLUSIVE ? verdict.reason() : "");
    }

    private void report(State state, String reason) {
        if (hasEnded) {
            return;
        }
        Message ofNew = newVersion;
        Message ofOld = oldVersion;
        host.batch().ifPresent(batch -> {
            GateResult.Gate gate = new GateResult.Gate(step, subject, batch.app(), batch.clusters(), batch.batch());
            GateResult result = new GateResult(gate, state, ofNew, ofOld, reason);
            // After a restart, a gate can end before its release has resumed. Only its verdict is worth waiting for.
            if (state == State.MEASURING) {
                host.enclosingRelease().ifPresent(release -> release.notes().report(result));
            } else {
                host.awaitEnclosingRelease()
                        .thenAccept(release -> release.notes().report(result));
            }
        });
    }
}
