package io.jenkins.plugins.greyrelease.release;

import java.util.concurrent.CompletableFuture;

/** Hooks for tests that do not inspect checks or events. */
public enum SimpleHooks implements ReleaseHooks {
    /** Every check passes. */
    YES;

    @Override
    public CompletableFuture<Verdict> check(BatchReport batch) {
        return CompletableFuture.completedFuture(new Verdict.Passed());
    }

    @Override
    public void event(ReleaseEvent event) {}
}
