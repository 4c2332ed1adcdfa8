package io.jenkins.plugins.greyrelease.step.disruption;

import io.jenkins.plugins.greyrelease.disruption.budget.BudgetRepair;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetReview;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.UnknownAppException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs {@code pdbGuard}. The step reads the PodDisruptionBudgets of all clusters. With {@code fix}, it tests every
 * repair with a dry run. If all dry runs succeed, it applies the repairs one at a time. Finally, it reports the
 * remaining findings.
 *
 * <p>Runs serially on the host's threads.
 */
final class PdbGuardRun extends AbstractTask {
    /**
     * The maximum number of attempts to repair one cluster. A repair is retried if a request failed or if the objects
     * in the cluster changed concurrently.
     */
    private static final int MAX_ATTEMPTS = 5;

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final PdbGuardArgs args;
    private final List<BudgetClient> clients;
    private final SerialExecutor serial;
    private final Map<String, BudgetReview> reviews = new LinkedHashMap<>();
    private final Map<String, List<String>> done = new LinkedHashMap<>();

    PdbGuardRun(StepEnvironment host, PdbGuardArgs args, List<FleetMember> members) {
        super(host);
        this.args = args;
        this.clients = members.stream()
                .map(member -> new BudgetClient(member.cluster(), args))
                .toList();
        this.serial = new SerialExecutor(host.scheduler(), outcome::completeExceptionally);
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        serial.execute(this::read);
        return outcome;
    }

    private void read() {
        status = "reading the PodDisruptionBudgets in " + names();
        callAll(clients, BudgetClient::review, this::onReviewed);
    }

    private void onReviewed(List<Reply<BudgetClient, BudgetReview>> replies) {
        List<String> problems = problems(replies);
        replies.stream()
                .filter(reply -> reply.failure() == null)
                .forEach(reply -> reviews.put(reply.input().name(), reply.result()));
        reviews.forEach(this::logFindings);
        clients.stream()
                .filter(client -> !client.remark().isEmpty())
                .forEach(client -> host.log("[" + client.name() + "] " + client.remark()));
        if (!problems.isEmpty()) {
            end(Status.of(failures(replies), Status.FAILURE), String.join("\n", problems) + "\nnothing was changed");
        } else if (clients.stream().allMatch(BudgetClient::isNamespaceEmpty)) {
            end(
                    Status.REFUSED,
                    UnknownAppException.inNamespace(args.namespace()).getMessage());
        } else if (args.kind() == WorkloadKind.STATEFUL_SET
                && reviews.values().stream().allMatch(review -> review.apps() == 0)) {
            end(
                    Status.REFUSED,
                    args.app().orElseThrow() + " does not exist in namespace " + args.namespace() + " of "
                            + String.join(", ", reviews.keySet()) + ". Check the app name and the namespace");
        } else if (args.fix()) {
            dryRun();
        } else {
            reportFindings();
        }
    }

    private void logFindings(String cluster, BudgetReview review) {
        host.log("[" + cluster + "] checked "
                + CountText.of(review.apps(), args.kind().title()) + " in namespace "
                + args.namespace() + ": "
                + (review.findings().isEmpty()
                        ? "no findings"
                        : CountText.of(review.findings().size(), "finding")));
        review.findings()
                .forEach(finding -> host.log("[" + cluster + "] "
                        + finding.severity().name().toLowerCase(Locale.ROOT) + ": " + finding.describe()));
    }

    /** A repair, together with the client for the cluster that it applies to. */
    private record Job(BudgetClient client, BudgetRepair repair) {}

    private void dryRun() {
        List<Job> jobs =
                clients.stream().flatMap(client -> jobs(client).stream()).toList();
        jobs.stream()
                .filter(job -> !(job.repair() instanceof BudgetRepair.Remove))
                .map(Job::client)
                .distinct()
                .forEach(client ->
                        client.versionLimit().ifPresent(limit -> host.log("[" + client.name() + "] " + limit)));
        status = "validating " + CountText.of(jobs.size(), "change") + " with a dry run in " + names();
        callAll(jobs, job -> job.client().dryRun(job.repair()), this::onDryRunDone);
    }

    private void onDryRunDone(List<Reply<Job, Void>> replies) {
        List<String> problems = problems(replies);
        if (problems.isEmpty()) {
            fix(clients, 1);
        } else {
            end(Status.of(failures(replies), Status.REFUSED), String.join("\n", problems) + "\nnothing was changed");
        }
    }

    private List<Job> jobs(BudgetClient client) {
        return reviews.get(client.name()).repairs().stream()
                .map(repair -> new Job(client, repair))
                .toList();
    }

    private void fix(List<BudgetClient> remaining, int attempt) {
        if (remaining.isEmpty()) {
            reportFindings();
        } else {
            status = "updating PodDisruptionBudgets in " + remaining.get(0).name();
            fix(remaining, attempt, jobs(remaining.get(0)));
        }
    }

    private void fix(List<BudgetClient> remaining, int attempt, List<Job> jobs) {
        if (jobs.isEmpty()) {
            fix(remaining.subList(1, remaining.size()), 1);
        } else {
            callAll(List.of(jobs.get(0)), job -> job.client().repair(job.repair()), replies -> {
                if (replies.get(0).failure() == null) {
                    done(jobs.get(0));
                    fix(remaining, attempt, jobs.subList(1, jobs.size()));
                } else {
                    retry(remaining, attempt, replies.get(0).failure());
                }
            });
        }
    }

    /** After a retryable failure, reads the cluster again and plans new repairs. */
    private void retry(List<BudgetClient> remaining, int attempt, Throwable failure) {
        if (attempt < MAX_ATTEMPTS && failure instanceof KubeException kube && again(kube)) {
            host.log("[" + remaining.get(0).name() + "] retrying after an error: " + kube.getMessage());
            host.scheduler().after(RETRY_INTERVAL, () -> serial.execute(() -> again(remaining, attempt + 1)));
        } else {
            end(Status.of(failure), failure.getMessage() + "\n" + describeChanges());
        }
    }

    private static boolean again(KubeException failure) {
        return failure.passing()
                || failure.reason() == KubeException.Reason.ALREADY_EXISTS
                || failure.reason() == KubeException.Reason.NOT_FOUND;
    }

    private void done(Job job) {
        String cluster = job.client().name();
        String line = "PodDisruptionBudget/" + job.repair().name() + " "
                + job.repair().description();
        host.log("[" + cluster + "] " + line);
        done.computeIfAbsent(cluster, name -> new ArrayList<>()).add(line);
    }

    private void again(List<BudgetClient> remaining, int attempt) {
        callAll(List.of(remaining.get(0)), BudgetClient::review, replies -> {
            if (replies.get(0).failure() == null) {
                reviews.put(remaining.get(0).name(), replies.get(0).result());
                fix(remaining, attempt);
            } else {
                retry(remaining, attempt, replies.get(0).failure());
            }
        });
    }

    private String describeChanges() {
        int changes = done.values().stream().mapToInt(List::size).sum();
        return changes == 0
                ? "nothing was changed"
                : changes + (changes == 1 ? " change was" : " changes were")
                        + " already made. Run the step again to make the remaining changes";
    }

    private void reportFindings() {
        List<String> failing = PdbGuardReport.failing(args, reviews);
        end(failing.isEmpty() ? Status.SUCCESS : Status.FAILURE, PdbGuardReport.summary(failing));
    }

    private void end(Status end, String message) {
        outcome.complete(new StepOutcome(end, message, PdbGuardReport.map(args, reviews, done)));
    }

    private String names() {
        return clients.size() == 1 ? clients.get(0).name() : clients.size() + " clusters";
    }

    /** One input of {@link #callAll}, with the result or the failure of the call for that input. */
    private record Reply<A, T>(A input, T result, Throwable failure) {}

    /**
     * Sends all requests concurrently and calls {@code next} when all have completed. Sends nothing if the step has
     * been stopped.
     */
    private <A, T> void callAll(List<A> all, Function<A, CompletableFuture<T>> call, Consumer<List<Reply<A, T>>> next) {
        if (isStopped()) {
            return;
        }
        List<CompletableFuture<Reply<A, T>>> replies = all.stream()
                .map(each ->
                        call.apply(each).handle((result, failure) -> new Reply<>(each, result, Causes.of(failure))))
                .toList();
        Futures.all(replies).thenAccept(results -> serial.execute(() -> next.accept(results)));
    }

    private static List<String> problems(List<? extends Reply<?, ?>> replies) {
        return failures(replies).stream().map(Throwable::getMessage).toList();
    }

    private static List<Throwable> failures(List<? extends Reply<?, ?>> replies) {
        return replies.stream().map(Reply::failure).filter(Objects::nonNull).toList();
    }

    private boolean isStopped() {
        if (stoppedBy != null) {
            end(Status.ABORTED, "stopped by " + stoppedBy + ": " + describeChanges());
        }
        return stoppedBy != null;
    }
}
