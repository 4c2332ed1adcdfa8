package io.jenkins.plugins.greyrelease.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A future whose stages run on the completing thread, including async stages that specify no executor. Otherwise
 * generated code would run them on the common pool, outside the injected scheduler.
 */
final class DirectFuture<T> extends CompletableFuture<T> {
    @Override
    public Executor defaultExecutor() {
        return Runnable::run;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new DirectFuture<>();
    }
}
