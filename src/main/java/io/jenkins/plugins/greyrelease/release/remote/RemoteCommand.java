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
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.CommandResponse;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.RecordLines;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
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
 * Sends a command to a release that another process owns. The command is written as a {@link CommandLabel} on one of
 * the release's stable workloads, and the owner removes the label after handling the command.
 *
 * <p>If the Lease stays unchanged for its whole duration, the release has no owner. The label then stays, and the next
 * owner, possibly this process, executes the command.
 *
 * <p>{@link #send} can be called on any thread; everything else runs on a dedicated executor.
 */
public final class RemoteCommand {
    /**
     * How long to wait for the owner to respond. The owner watches the workload and sees the label at once, but may
     * first have to finish a slow API call.
     */
    private static final Duration OWNER_TIMEOUT = Duration.ofSeconds(75);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RECORD_POLL_INTERVAL = Duration.ofSeconds(3);
    private static final int MAX_ATTEMPTS = 10;

    private final Kind<HasMetadata> kind;
    private final Cluster cluster;
    private final String namespace;
    private final String app;
    private final String release;
    private final List<ExcludedCluster> without;
    private final CommandLabel commandLabel;
    private final boolean ended;
    private final Scheduler scheduler;
    private final SerialExecutor serial;
    private final Retry retry;
    private final Reflector<HasMetadata> workloads;
    private final Runnable onChange = this::onWorkloadChange;
    private final CompletableFuture<Result> result = new CompletableFuture<>();
    private volatile ProcessProof proof = ProcessProof.NONE;
    private String holder = "";
    private boolean leaseRead;
    private boolean written;
    private boolean withdrawing;
    private volatile boolean finished;

    /** @param in the cluster to send the command to; the release must be in progress there */
    public RemoteCommand(
            ReleasesInProgress.Locked in, String namespace, String app, Request request, Scheduler scheduler, Ids ids) {
        this.cluster = in.member().cluster();
        this.kind = in.kind().kind();
        this.namespace = namespace;
        this.app = app;
        this.release = in.release();
        this.without = request.without().stream()
                .map(name -> new ExcludedCluster(name, release, scheduler.now(), "excluded by " + request.by()))
                .toList();
        this.ended = in.ended();
        CommandLabel plain = new CommandLabel(request.command(), (ended ? release : "") + ids.next(5), request.by());
        this.commandLabel = without.isEmpty() ? plain : plain.withExclusionMark();
        this.scheduler = scheduler;
        this.serial = new SerialExecutor(scheduler, result::completeExceptionally);
        this.retry = new Retry(
                scheduler,
                MAX_ATTEMPTS,
                RETRY_INTERVAL,
                failure -> failure instanceof KubeException kube && kube.passing());
        this.workloads = new Reflector<>(cluster, kind, namespace, scheduler, ids);
    }

    /**
     * The command to send.
     *
     * @param by the user who issues the command
     * @param without the names of the clusters to exclude from the release
     */
    public record Request(Command command, String by, List<String> without) {}

    /** The outcome of sending a command. */
    public sealed interface Result {
        /**
         * The owner has executed or rejected the command.
         *
         * @param holder the owning process
         * @param response the owner's response from the release record; empty if the response could not be read
         */
        record Acknowledged(String holder, Optional<CommandResponse> response) implements Result {
            /** Returns the human-readable response. */
            public Optional<String> responseText() {
                return response.map(CommandResponse::description);
            }

            public boolean refused() {
                return response.filter(each -> !each.done()).isPresent();
            }
        }

        /** No process owns the release. The label stays for the next owner. */
        record NoOwner() implements Result {}

        /** The owner did not respond in time, so this process withdrew the command by removing the label. */
        record NotAcknowledged(String holder) implements Result {}

        /** The release ended before the command was handled. */
        record Ended() implements Result {}
    }

    /**
     * Like {@link #sendCommand(ProcessProof)}, but uses only the Lease to determine whether the release has an owner.
     */
    public CompletableFuture<Result> send() {
        return sendCommand(ProcessProof.NONE);
    }

    /**
     * Sends the command. Call only once. Fails with a {@link KubeException} if the cluster rejects the write.
     *
     * @param processProof determines whether the owning process has ended
     */
    public CompletableFuture<Result> sendCommand(ProcessProof processProof) {
        proof = processProof;
        // Write the excluded clusters to the release record before setting the label, because the owner reads that list
        // as soon as it sees the command.
        CompletableFuture<Void> noted = without.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : new ClusterExclusion(cluster, namespace, app, scheduler).note(without);
        noted.whenComplete((done, failure) -> serial.execute(() -> {
            if (failure == null) {
                write();
            } else {
                result.completeExceptionally(KubeCalls.cause(cluster.name(), "record the excluded clusters", failure));
            }
        }));
        return result.whenComplete((done, failure) -> workloads.close());
    }

    private void write() {
        retry.call(() -> cluster.get(kind, namespace, app)
                        .thenCompose(stable -> held(stable)
                                ? cluster.update(kind, stable, withCommandLabel(stable), WriteOptions.FOR_REAL)
                                        .thenApply(Optional::of)
                                : CompletableFuture.completedFuture(Optional.<HasMetadata>empty())))
                .whenComplete((stable, failure) -> serial.execute(() -> {
                    if (failure != null) {
                        result.completeExceptionally(
                                KubeCalls.cause(cluster.name(), "send command " + commandLabel.label(), failure));
                    } else if (stable.isEmpty()) {
                        end(new Result.Ended());
                    } else {
                        watch(stable.get());
                    }
                }));
    }

    private HasMetadata withCommandLabel(HasMetadata stable) {
        return new WorkloadEdit(kind, stable)
                .label(ReleaseLabels.ASKED, commandLabel.label())
                .edited();
    }

    private boolean held(HasMetadata stable) {
        return (ended ? "" : release).equals(Workloads.label(stable, ReleaseLabels.RELEASE));
    }

    private void watch(HasMetadata stable) {
        written = true;
        workloads.listen(List.of(ObjectKeys.name(app)), onChange);
        workloads.listenState(onChange);
        workloads.start();
        workloads.written(stable);
        pollLease("");
        pollRecord();
        scheduler.after(OWNER_TIMEOUT, () -> serial.execute(this::onTimeout));
    }

    private void onWorkloadChange() {
        serial.execute(() -> {
            // Ignore watch events while this process is withdrawing the command. The result of the request that removes
            // the label shows whether the owner had already removed it.
            if (finished || !written || withdrawing || !workloads.synced()) {
                return;
            }
            // The label also disappears when the release ends in this cluster, because all release labels are then
            // removed.
            boolean labelPresent = workloads
                    .get(app)
                    .filter(stable -> commandLabel.label().equals(Workloads.label(stable, ReleaseLabels.ASKED)))
                    .isPresent();
            if (!labelPresent) {
                onLabelRemoved();
            }
        });
    }

    /**
     * Polls the record for the response. If a webhook blocks writes to the workload, the owner cannot remove the label
     * but can still respond in the record.
     */
    private void pollRecord() {
        if (finished) {
            return;
        }
        record().whenComplete((response, failure) -> serial.execute(() -> {
            if (failure == null && response.isPresent() && !holder.isEmpty()) {
                // If the release has already ended in this cluster, remove the label here, because the owner will not
                // remove it.
                (ended ? removeLabel().exceptionally(ignored -> false) : CompletableFuture.completedFuture(true))
                        .thenRun(() -> serial.execute(() -> end(new Result.Acknowledged(holder, response))));
            } else {
                scheduler.after(RECORD_POLL_INTERVAL, () -> serial.execute(this::pollRecord));
            }
        }));
    }

    /** Reads the response from the record; empty if there is none yet. */
    private CompletableFuture<Optional<CommandResponse>> record() {
        return ReleaseRecord.events(cluster, namespace, app)
                .thenApply(lines -> RecordLines.commandResponse(lines, commandLabel.label()));
    }

    /**
     * Polls the Lease to check whether the release has an owner. The release has no owner if the Lease stays unchanged
     * for its whole duration.
     */
    private void pollLease(String previousVersion) {
        KubeCalls.find(cluster, Kind.LEASE, namespace, ReleaseLabels.objectName(app))
                .whenComplete((lease, failure) -> serial.execute(() -> {
                    if (failure != null) {
                        if (!result.isDone()) {
                            scheduler.after(RETRY_INTERVAL, () -> serial.execute(() -> pollLease(previousVersion)));
                        }
                        return;
                    }
                    String version = lease.map(each -> each.getMetadata().getResourceVersion())
                            .orElse("");
                    holder = lease.map(Lease::getSpec)
                            .map(spec -> Objects.toString(spec.getHolderIdentity(), ""))
                            .orElse("");
                    leaseRead = true;
                    boolean dead = lease.filter(each -> LeaseKeeper.isAbandoned(each, proof))
                            .isPresent();
                    if (dead || version.equals(previousVersion)) {
                        // The holder has died, the Lease was unchanged for its whole duration, or there is no Lease.
                        end(new Result.NoOwner());
                    } else if (!finished) {
                        Duration duration = lease.map(LeaseKeeper::durationOf).orElse(RETRY_INTERVAL);
                        scheduler.after(duration.plusMillis(500), () -> serial.execute(() -> pollLease(version)));
                    }
                }));
    }

    /**
     * Withdraws the command after the timeout by removing its label, unless the owner has already removed the label.
     */
    private void onTimeout() {
        if (finished) {
            return;
        }
        withdrawing = true;
        // Stop retrying if the release turns out to have no owner. The label must then stay for the next owner.
        retry.call(() -> finished ? CompletableFuture.completedFuture(false) : removeLabel())
                .whenComplete((erased, failure) -> serial.execute(() -> {
                    if (finished) {
                        return;
                    }
                    KubeException cause = failure == null
                            ? null
                            : KubeCalls.cause(cluster.name(), "withdraw command " + commandLabel.label(), failure);
                    if (cause == null && erased) {
                        end(new Result.NotAcknowledged(holder));
                    } else if (cause == null) {
                        onLabelRemoved();
                    } else if (cause.reason() == Reason.NOT_FOUND) {
                        end(new Result.Ended());
                    } else {
                        result.completeExceptionally(cause);
                    }
                }));
    }

    /** Removes the command label if it still holds this command. Returns whether the label was removed. */
    private CompletableFuture<Boolean> removeLabel() {
        return cluster.get(kind, namespace, app).thenCompose(stable -> {
            if (!commandLabel.label().equals(Workloads.label(stable, ReleaseLabels.ASKED))) {
                return CompletableFuture.completedFuture(false);
            }
            HasMetadata without =
                    new WorkloadEdit(kind, stable).without(ReleaseLabels.ASKED).edited();
            return cluster.update(kind, stable, without, WriteOptions.FOR_REAL).thenApply(done -> true);
        });
    }

    /**
     * Withdraws a command that was left for the release's next owner. The future fails with a {@link KubeException} if
     * the label cannot be removed.
     */
    public CompletableFuture<Void> withdraw() {
        return removeLabel().thenApply(done -> null);
    }

    /**
     * Starts reading the owner's response. The owner writes the response to the release record soon after it removes
     * the label.
     */
    private void onLabelRemoved() {
        if (!finished) {
            finished = true;
            pollResponse(MAX_ATTEMPTS);
        }
    }

    private void pollResponse(int tries) {
        record().whenComplete((found, failure) -> serial.execute(() -> {
            Optional<CommandResponse> response = failure == null ? found : Optional.empty();
            if ((response.isEmpty() || !leaseRead) && tries > 1) {
                scheduler.after(RETRY_INTERVAL, () -> serial.execute(() -> pollResponse(tries - 1)));
            } else {
                result.complete(new Result.Acknowledged(holder, response));
            }
        }));
    }

    private void end(Result with) {
        if (!finished) {
            finished = true;
            result.complete(with);
        }
    }
}
