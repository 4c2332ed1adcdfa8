package io.jenkins.plugins.greyrelease.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Combines and chains futures. */
public final class Futures {
    private Futures() {}

    /**
     * Collects the results of all futures, in order. If any future fails, the returned future fails too, but only after
     * all futures have completed.
     */
    public static <T> CompletableFuture<List<T>> all(Collection<CompletableFuture<T>> futures) {
        List<CompletableFuture<T>> each = List.copyOf(futures);
        return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
                .thenApply(ended -> each.stream().map(CompletableFuture::join).toList());
    }

    /** Completes one future with the outcome of another. Unlike chaining, this does not wrap exceptions. */
    public static <T> void pass(CompletableFuture<T> from, CompletableFuture<T> to) {
        onSuccess(from, to, to::complete);
    }

    /**
     * Passes the value of a future to {@code next}. If the future fails, {@code result} fails with the same exception.
     */
    public static <T> void onSuccess(CompletableFuture<T> from, CompletableFuture<?> result, Consumer<T> next) {
        from.whenComplete((value, failure) -> {
            if (failure == null) {
                next.accept(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
    }

    /** If {@code failure} is null, completes the future with {@code value}. Otherwise, completes it exceptionally. */
    public static <T> void complete(CompletableFuture<T> future, T value, Throwable failure) {
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** Returns the future that a call produces. If the call throws an exception, returns a failed future instead. */
    public static <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Returns the result of the call, or {@code value} if the call fails with a harmless error. The predicate
     * {@code harmless} receives the cause of the failure and decides whether the error is harmless.
     */
    public static <T> CompletableFuture<T> recover(CompletableFuture<T> call, Predicate<Throwable> harmless, T value) {
        return call.exceptionally(failure -> {
            if (harmless.test(Causes.of(failure))) {
                return value;
            }
            throw new CompletionException(Causes.of(failure));
        });
    }

    /** Returns a future that completes after the delay. */
    public static CompletableFuture<Void> after(Scheduler scheduler, Duration delay) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        scheduler.after(delay, () -> passed.complete(null));
        return passed;
    }

    /** Calls {@code step} for each item sequentially, and stops at the first failure. */
    public static <T> CompletableFuture<Void> inOrder(Iterable<T> items, Function<T, CompletableFuture<Void>> step) {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (T item : items) {
            all = all.thenCompose(done -> step.apply(item));
        }
        return all;
    }

    /** Tests the items sequentially, and stops at the first item that passes the test. */
    public static <T> CompletableFuture<Boolean> any(Iterable<T> items, Function<T, CompletableFuture<Boolean>> test) {
        CompletableFuture<Boolean> found = CompletableFuture.completedFuture(false);
        for (T item : items) {
            found = found.thenCompose(before -> before ? CompletableFuture.completedFuture(true) : test.apply(item));
        }
        return found;
    }
}
