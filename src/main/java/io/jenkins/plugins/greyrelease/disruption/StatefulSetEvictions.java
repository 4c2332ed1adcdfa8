package io.jenkins.plugins.greyrelease.disruption;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.disruption.budget.Budgets;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Evicts pods that belong to a StatefulSet or share a PodDisruptionBudget with one, in turn with its release.
 *
 * <p>An eviction reads the namespace, writes a {@link DrainReservation} to each such StatefulSet, reads again, and
 * applies {@link StatefulSetRules} to both reads. A release announces a replacement on the same object, and also reads
 * again. At least one of the two therefore sees the other. A StatefulSet without a release is reserved too, because a
 * release can lock it while the eviction is in flight.
 *
 * <p>The drain never waits for a release while it holds a reservation, so the two cannot deadlock. The release counts
 * pods with uncached reads, so the reservation can be removed as soon as the eviction has been answered.
 *
 * <p>Runs on the maintenance's serial executor.
 */
final class StatefulSetEvictions {
    /** How long an API server can still execute a request that has not been answered: its default request timeout. */
    private static final Duration LATE_REQUEST_TIME = Duration.ofSeconds(60);

    private final DrainContext context;
    private final Backoff backoff;
    /** The last operation in each namespace. Operations are queued, because they write the same reservation. */
    private final Map<String, CompletableFuture<Void>> queues = new HashMap<>();
    /** The reservations of other maintenances, by the UID of the StatefulSet. */
    private final Map<String, Sighting> foreign = new HashMap<>();

    private boolean hasWarned;

    private record Sighting(String resourceVersion, Duration at) {}

    /** Signals that no pod can be evicted yet. The message is the reason. */
    static final class PostponedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        PostponedException(String reason) {
            super(reason, null, false, false);
        }
    }

    StatefulSetEvictions(DrainContext context) {
        this.context = context;
        this.backoff = new Backoff(context.ids(), Duration.ofMillis(200), Duration.ofSeconds(10));
    }

    /** Whether no eviction is in progress and no reservation is held. */
    boolean isIdle() {
        return queues.values().stream().allMatch(CompletableFuture::isDone);
    }

    /** Removes the reservations of an earlier process, once that process's last eviction can no longer arrive. */
    void adoptReservations(DrainSnapshot snapshot) {
        snapshot.statefulSets().stream()
                .filter(this::isReserved)
                .map(set -> set.getMetadata().getNamespace())
                .distinct()
                .forEach(namespace -> enqueue(
                        namespace, () -> delay(LATE_REQUEST_TIME).thenCompose(done -> removeReservations(namespace))));
    }

    /**
     * Evicts those of an app's pods that can be evicted now.
     *
     * @param evictor sends the evictions, and stops when its second argument returns true
     * @return a future that fails with a {@link PostponedException} if all pods must wait
     */
    CompletableFuture<Void> evict(
            DrainSnapshot snapshot,
            List<Pod> pods,
            BiFunction<List<Pod>, BooleanSupplier, CompletableFuture<Void>> evictor) {
        String namespace = pods.get(0).getMetadata().getNamespace();
        // The StatefulSet that owns a pod might not have reached the cache yet.
        boolean isOwned = DrainedPods.controller(pods.get(0))
                .filter(owner -> Kind.STATEFUL_SET.kind().equals(owner.getKind()))
                .isPresent();
        return isOwned || !snapshot.statefulSetRules(namespace).affectedBy(pods).isEmpty()
                ? enqueue(namespace, new Attempt(namespace, pods, evictor)::run)
                : evictor.apply(pods, () -> false);
    }

    private CompletableFuture<Void> enqueue(String namespace, Supplier<CompletableFuture<Void>> operation) {
        CompletableFuture<Void> result = queues.getOrDefault(namespace, nothing())
                .exceptionally(failure -> null)
                .thenComposeAsync(done -> operation.get(), context.serial());
        queues.put(namespace, result);
        result.whenComplete((done, failure) -> context.reconcileAfter(Duration.ZERO));
        return result;
    }

    /** One attempt to reserve, verify, evict and clean up. */
    private final class Attempt {
        private final String namespace;
        private final List<Pod> candidates;
        private final BiFunction<List<Pod>, BooleanSupplier, CompletableFuture<Void>> evictor;
        private boolean mightHoldReservation;
        private boolean hasUnansweredWrite;
        private Duration verifiedAt = Duration.ZERO;

        Attempt(
                String namespace,
                List<Pod> candidates,
                BiFunction<List<Pod>, BooleanSupplier, CompletableFuture<Void>> evictor) {
            this.namespace = namespace;
            this.candidates = candidates;
            this.evictor = evictor;
        }

        CompletableFuture<Void> run() {
            CompletableFuture<Void> work = read(namespace)
                    .thenComposeAsync(this::reserve, context.serial())
                    .thenComposeAsync(
                            selected -> {
                                verifiedAt = context.elapsed();
                                return read(namespace)
                                        .thenComposeAsync(rules -> verifyAndEvict(rules, selected), context.serial());
                            },
                            context.serial());
            return work.exceptionally(failure -> null)
                    .thenComposeAsync(
                            done -> hasUnansweredWrite ? delay(LATE_REQUEST_TIME) : nothing(), context.serial())
                    .thenCompose(done -> mightHoldReservation ? removeReservations(namespace) : nothing())
                    .thenCompose(done -> work);
        }

        private CompletableFuture<List<Pod>> reserve(StatefulSetRules rules) {
            List<Pod> selected = select(rules, candidates);
            List<StatefulSet> affected = rules.affectedBy(selected);
            affected.forEach(StatefulSetEvictions.this::requireNoOtherDrain);
            DrainReservation reservation = new DrainReservation(selected.size(), context.id());
            return Futures.inOrder(affected, set -> reserve(set, reservation)).thenApply(done -> selected);
        }

        private CompletableFuture<Void> reserve(StatefulSet set, DrainReservation reservation) {
            if (!context.lease().isCurrent()) {
                return CompletableFuture.failedFuture(new PostponedException("the Lease has not been renewed"));
            }
            return write(set, reservation.put(set))
                    .handleAsync(
                            (done, failure) -> {
                                mightHoldReservation |= failure == null || isUnanswered(failure);
                                hasUnansweredWrite |= failure != null && isUnanswered(failure);
                                if (failure != null) {
                                    onReservationFailure(set, Evictor.cause(failure));
                                }
                                return null;
                            },
                            context.serial());
        }

        private CompletableFuture<Void> verifyAndEvict(StatefulSetRules rules, List<Pod> reserved) {
            List<Pod> selected = select(rules, reserved);
            for (StatefulSet set : rules.affectedBy(selected)) {
                if (StatefulSetRules.isLocked(set) && !isReserved(set)) {
                    throw new PostponedException(StatefulSetRules.release(set)
                            + " is in progress, and the StatefulSet does not have this maintenance's label "
                            + ReleaseLabels.DRAINED);
                }
            }
            return evictor.apply(
                            selected,
                            () -> context.elapsed().minus(verifiedAt).compareTo(DrainReservation.EVICTION_WINDOW) > 0)
                    .whenCompleteAsync(
                            (done, failure) -> hasUnansweredWrite |=
                                    mightHoldReservation && failure != null && isUnanswered(failure),
                            context.serial());
        }
    }

    private static List<Pod> select(StatefulSetRules rules, List<Pod> candidates) {
        StatefulSetRules.Selection selection = rules.select(candidates);
        if (selection.pods().isEmpty()) {
            throw new PostponedException(selection.reason());
        }
        return selection.pods();
    }

    /** Whether a failed write might have been executed, or might still be. */
    private static boolean isUnanswered(Throwable failure) {
        KubeException cause = Evictor.cause(failure);
        return cause.unreachable() || cause.reason() == KubeException.Reason.SERVER_ERROR;
    }

    /** A role without the permission must still drain the pods of a StatefulSet that is not being released. */
    private void onReservationFailure(StatefulSet set, KubeException cause) {
        if (cause.passing() || cause.reason() == KubeException.Reason.NOT_FOUND) {
            throw cause;
        }
        String remedy = cause.reason() == KubeException.Reason.FORBIDDEN
                ? ". Grant the role in examples/rbac/" + Role.NODE_MAINTENANCE_RELEASES.file()
                : ". Allow the labels " + ReleaseLabels.DRAINED + " and " + ReleaseLabels.DRAINED_BY;
        if (StatefulSetRules.isLocked(set)) {
            throw new PostponedException("the drain waits until " + StatefulSetRules.release(set)
                    + " has ended, because it cannot reserve the pod: " + cause.getMessage() + remedy);
        }
        if (!hasWarned) {
            hasWarned = true;
            context.log("warning: evicting pods without a reservation, so a release that starts at the same moment"
                    + " could exceed the disruption budget: " + cause.getMessage() + remedy);
        }
    }

    /** Only a running release removes a stale reservation, so the drain must be able to replace one. */
    private void requireNoOtherDrain(StatefulSet set) {
        Optional<DrainReservation> other = DrainReservation.on(set).filter(each -> !isReserved(set));
        if (other.isEmpty()) {
            return;
        }
        Sighting first = foreign.merge(
                set.getMetadata().getUid(),
                new Sighting(set.getMetadata().getResourceVersion(), context.elapsed()),
                (known, now) -> known.resourceVersion().equals(now.resourceVersion()) ? known : now);
        if (context.elapsed().minus(first.at()).compareTo(DrainReservation.STALE_AFTER) < 0) {
            throw new PostponedException("node maintenance " + other.get().by() + " has reserved pods of "
                    + Workloads.named(set) + ". The reservation expires when the StatefulSet has not changed for "
                    + Durations.brief(DrainReservation.STALE_AFTER));
        }
    }

    private boolean isReserved(StatefulSet set) {
        return DrainReservation.on(set)
                .filter(reservation -> reservation.by().equals(context.id()))
                .isPresent();
    }

    /** Reads the StatefulSets before the pods, so that a replacement shows as an announcement or as a missing pod. */
    private CompletableFuture<StatefulSetRules> read(String namespace) {
        return list(Kind.STATEFUL_SET, namespace).thenCompose(sets -> list(Kind.POD, namespace)
                .thenCombine(
                        list(Kind.PDB, namespace),
                        (pods, budgets) -> new StatefulSetRules(sets, pods, Budgets.of(budgets))));
    }

    /** Retries after transient failures. The future never fails. */
    private CompletableFuture<Void> removeReservations(String namespace) {
        return list(Kind.STATEFUL_SET, namespace)
                .thenComposeAsync(
                        // A process that has taken over the Lease writes reservations with the same ID.
                        sets -> context.lease().isCurrent()
                                ? Futures.inOrder(
                                        sets.stream().filter(this::isReserved).toList(),
                                        set -> KubeCalls.orElse(write(set, DrainReservation.remove(set)), null))
                                : CompletableFuture.failedFuture(
                                        new PostponedException("the Lease has not been renewed")),
                        context.serial())
                .handleAsync((done, failure) -> afterRemoval(namespace, failure), context.serial())
                .thenCompose(retry -> retry);
    }

    private CompletableFuture<Void> afterRemoval(String namespace, @CheckForNull Throwable failure) {
        if (failure == null || context.lease().lost()) {
            backoff.reset();
            return nothing();
        }
        KubeException cause = Evictor.cause(failure);
        if (Causes.of(failure) instanceof PostponedException || cause.passing()) {
            return delay(backoff.next(cause.retryAfter())).thenCompose(done -> removeReservations(namespace));
        }
        context.log("warning: cannot remove the label " + ReleaseLabels.DRAINED + ": " + cause.getMessage()
                + ". Remove the label, or the next release waits " + Durations.brief(DrainReservation.STALE_AFTER));
        return nothing();
    }

    private <T extends HasMetadata> CompletableFuture<List<T>> list(Kind<T> kind, String namespace) {
        return context.cluster().list(kind, namespace, Selector.EVERYTHING).thenApply(Listing::items);
    }

    private CompletableFuture<Void> write(StatefulSet seen, StatefulSet wanted) {
        return context.cluster()
                .update(Kind.STATEFUL_SET, seen, wanted, WriteOptions.FOR_REAL)
                .thenApply(done -> null);
    }

    private CompletableFuture<Void> delay(Duration time) {
        CompletableFuture<Void> elapsed = new CompletableFuture<>();
        context.scheduler().after(time, () -> context.serial().execute(() -> elapsed.complete(null)));
        return elapsed;
    }

    private static CompletableFuture<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }
}
