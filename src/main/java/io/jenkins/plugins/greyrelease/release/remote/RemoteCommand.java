package io.jenkins.plugins.greyrelease.release.remote;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.informer.ObjectKeys;
import io.jenkins.plugins.greyrelease.kube.informer.Reflector;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.cluster.LeaseKeeper;
import io.jenkins.plugins.greyrelease.release.state.ClusterExclusion;
import io.jenkins.plugins.greyrelease.release.state.CommandAnswer;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.RecordLines;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a command to a release that another process owns, by writing a {@link CommandLabel} on one of its stable
 * workloads and watching the result. The owner removes the label. If the Lease stays unchanged for its whole duration,
 * the release has no owner. The label then stays, and the next owner, possibly this process, executes the command.
 *
 * <p>{@link #ask} may be called on any thread; everything else runs on a dedicated executor.
 */
public final class RemoteCommand {
    /**
     * How long to wait for the owner. It sees each change of the workload, but may first have to finish a live read or
     * a write.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(75);

    private static final Duration AGAIN = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofSeconds(3);
    private static final int TRIES = 10;

    private final Kind<HasMetadata> kind = WorkloadStrategies.DEFAULT.kind();
    private final Cluster cluster;
    private final String namespace;
    private final String app;
    private final String release;
    private final List<ExcludedCluster> without;
    private final CommandLabel order;
    private final boolean ended;
    private final Scheduler scheduler;
    private final SerialExecutor serial;
    private final Retry retry;
    private final Reflector<HasMetadata> workloads;
    private final Runnable news = this::news;
    private final CompletableFuture<Answer> answer = new CompletableFuture<>();
    private volatile ProcessProof proof = ProcessProof.NONE;
    private String holder = "";
    private boolean asked;
    private boolean written;
    private boolean takesBack;
    private volatile boolean over;

    /** @param in a cluster in which the release is in progress */
    public RemoteCommand(
            ReleasesUnderWay.Locked in, String namespace, String app, Wish wish, Scheduler scheduler, Ids ids) {
        this.cluster = in.member().cluster();
        this.namespace = namespace;
        this.app = app;
        this.release = in.release();
        this.without = wish.without().stream()
                .map(name -> new ExcludedCluster(name, release, scheduler.now(), "left out by " + wish.by()))
                .toList();
        this.ended = in.ended();
        CommandLabel plain = new CommandLabel(wish.command(), (ended ? release : "") + ids.next(5), wish.by());
        this.order = without.isEmpty() ? plain : plain.leavingOut();
        this.scheduler = scheduler;
        this.serial = new SerialExecutor(scheduler, answer::completeExceptionally);
        this.retry =
                new Retry(scheduler, TRIES, AGAIN, failure -> failure instanceof KubeException kube && kube.passing());
        this.workloads = new Reflector<>(cluster, kind, namespace, scheduler, ids);
    }

    /**
     * The command to send.
     *
     * @param by the user who issues it
     * @param without clusters to exclude from the release
     */
    public record Wish(Command command, String by, List<String> without) {}

    /** The outcome of sending a command. */
    public sealed interface Answer {
        /**
         * The owner has executed or rejected the command.
         *
         * @param holder the owning process
         * @param answer the response in the record; empty if it could not be read
         */
        record Heard(String holder, Optional<CommandAnswer> answer) implements Answer {
            /** Returns the human-readable response. */
            public Optional<String> words() {
                return answer.map(CommandAnswer::words);
            }

            public boolean refused() {
                return answer.filter(each -> !each.done()).isPresent();
            }
        }

        /** No process owns the release. The label stays for the next owner. */
        record Undriven() implements Answer {}

        /** The owner did not react, so the label was removed. */
        record Unheard(String holder) implements Answer {}

        /** The release ended before the command was handled. */
        record Ended() implements Answer {}
    }

    /** Like {@link #ask(ProcessProof)}, but uses only the Lease to determine whether the release has an owner. */
    public CompletableFuture<Answer> ask() {
        return ask(ProcessProof.NONE);
    }

    /**
     * Sends the command. Call only once. Fails with a {@link KubeException} if the cluster rejects the write.
     *
     * @param ends determines whether the owning process has ended
     */
    public CompletableFuture<Answer> ask(ProcessProof ends) {
        proof = ends;
        // Write the record first, because the owner reads it when a command excludes clusters.
        CompletableFuture<Void> noted = without.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : new ClusterExclusion(cluster, namespace, app, scheduler).note(without);
        noted.whenComplete((done, failure) -> serial.execute(() -> {
            if (failure == null) {
                write();
            } else {
                answer.completeExceptionally(
                        KubeCalls.cause(cluster.name(), "note which clusters are left out", failure));
            }
        }));
        return answer.whenComplete((done, failure) -> workloads.close());
    }

    private void write() {
        retry.call(() -> cluster.get(kind, namespace, app)
                        .thenCompose(stable -> held(stable)
                                ? cluster.update(kind, stable, asking(stable), WriteOptions.FOR_REAL)
                                        .thenApply(Optional::of)
                                : CompletableFuture.completedFuture(Optional.<HasMetadata>empty())))
                .whenComplete((stable, failure) -> serial.execute(() -> {
                    if (failure != null) {
                        answer.completeExceptionally(
                                KubeCalls.cause(cluster.name(), "ask for " + order.label(), failure));
                    } else if (stable.isEmpty()) {
                        end(new Answer.Ended());
                    } else {
                        watch(stable.get());
                    }
                }));
    }

    private HasMetadata asking(HasMetadata stable) {
        return new WorkloadEdit(kind, stable)
                .label(ReleaseLabels.ASKED, order.label())
                .edited();
    }

    private boolean held(HasMetadata stable) {
        return (ended ? "" : release).equals(Workloads.label(stable, ReleaseLabels.RELEASE));
    }

    private void watch(HasMetadata stable) {
        written = true;
        workloads.listen(List.of(ObjectKeys.name(app)), news);
        workloads.listenState(news);
        workloads.start();
        workloads.written(stable);
        lease("");
        said();
        scheduler.after(PATIENCE, () -> serial.execute(this::takeBack));
    }

    private void news() {
        serial.execute(() -> {
            // While this process removes the label itself, the result of that write shows whether the owner was first.
            if (over || !written || takesBack || !workloads.synced()) {
                return;
            }
            // When the release ends in a cluster, all its labels are removed, including this one.
            boolean stands = workloads
                    .get(app)
                    .filter(stable -> order.label().equals(Workloads.label(stable, ReleaseLabels.ASKED)))
                    .isPresent();
            if (!stands) {
                heard();
            }
        });
    }

    /**
     * Polls the record for the response. If a webhook blocks writes to the workload, the owner cannot remove the label
     * but may still respond in the record.
     */
    private void said() {
        if (over) {
            return;
        }
        record().whenComplete((words, failure) -> serial.execute(() -> {
            if (failure == null && words.isPresent() && !holder.isEmpty()) {
                // If the release has ended, no process is left to remove the label.
                (ended ? erase().exceptionally(hidden -> false) : CompletableFuture.completedFuture(true))
                        .thenRun(() -> serial.execute(() -> end(new Answer.Heard(holder, words))));
            } else {
                scheduler.after(LOOK, () -> serial.execute(this::said));
            }
        }));
    }

    /** Reads the response from the record; empty if there is none yet. */
    private CompletableFuture<Optional<CommandAnswer>> record() {
        return ReleaseRecord.events(cluster, namespace, app)
                .thenApply(lines -> RecordLines.answer(lines, order.label()));
    }

    /** Checks whether the release has an owner. It has none if the Lease stays unchanged for its whole duration. */
    private void lease(String unchanged) {
        KubeCalls.find(cluster, Kind.LEASE, namespace, ReleaseLabels.own(app))
                .whenComplete((lease, failure) -> serial.execute(() -> {
                    if (failure != null) {
                        scheduler.after(AGAIN, () -> serial.execute(() -> lease(unchanged)));
                        return;
                    }
                    String version = lease.map(each -> each.getMetadata().getResourceVersion())
                            .orElse("");
                    holder = lease.map(Lease::getSpec)
                            .map(spec -> Objects.toString(spec.getHolderIdentity(), ""))
                            .orElse("");
                    asked = true;
                    boolean dead = lease.filter(each -> LeaseKeeper.isLeftBehind(each, proof))
                            .isPresent();
                    if (dead || version.equals(unchanged)) {
                        // The holder has died, the Lease was unchanged for its whole duration, or there is no Lease.
                        end(new Answer.Undriven());
                    } else if (!over) {
                        Duration duration = lease.map(LeaseKeeper::durationOf).orElse(AGAIN);
                        scheduler.after(duration.plusMillis(500), () -> serial.execute(() -> lease(version)));
                    }
                }));
    }

    /** Removes the label, unless the owner has already done so. */
    private void takeBack() {
        if (over) {
            return;
        }
        takesBack = true;
        // If the release turns out to have no owner, the label stays for the next one.
        retry.call(() -> over ? CompletableFuture.completedFuture(false) : erase())
                .whenComplete((erased, failure) -> serial.execute(() -> {
                    if (over) {
                        return;
                    }
                    KubeException cause = failure == null
                            ? null
                            : KubeCalls.cause(cluster.name(), "take " + order.label() + " back", failure);
                    if (cause == null && erased) {
                        end(new Answer.Unheard(holder));
                    } else if (cause == null) {
                        heard();
                    } else if (cause.reason() == Reason.NOT_FOUND) {
                        end(new Answer.Ended());
                    } else {
                        answer.completeExceptionally(cause);
                    }
                }));
    }

    /** Removes the label if it belongs to this command, and returns whether it did. */
    private CompletableFuture<Boolean> erase() {
        return cluster.get(kind, namespace, app).thenCompose(stable -> {
            if (!order.label().equals(Workloads.label(stable, ReleaseLabels.ASKED))) {
                return CompletableFuture.completedFuture(false);
            }
            HasMetadata without =
                    new WorkloadEdit(kind, stable).without(ReleaseLabels.ASKED).edited();
            return cluster.update(kind, stable, without, WriteOptions.FOR_REAL).thenApply(done -> true);
        });
    }

    /**
     * Removes a label that was left for the next process; fails with a {@link KubeException} if that is not possible.
     */
    public CompletableFuture<Void> withdraw() {
        return erase().thenApply(done -> null);
    }

    /** Reads the response from the record, which is written soon after the label is removed. */
    private void heard() {
        if (!over) {
            over = true;
            words(TRIES);
        }
    }

    private void words(int tries) {
        record().whenComplete((found, failure) -> serial.execute(() -> {
            Optional<CommandAnswer> words = failure == null ? found : Optional.empty();
            if ((words.isEmpty() || !asked) && tries > 1) {
                scheduler.after(AGAIN, () -> serial.execute(() -> words(tries - 1)));
            } else {
                answer.complete(new Answer.Heard(holder, words));
            }
        }));
    }

    private void end(Answer with) {
        if (!over) {
            over = true;
            answer.complete(with);
        }
    }
}
