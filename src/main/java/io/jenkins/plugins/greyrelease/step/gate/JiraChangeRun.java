package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.jira.Jira;
import io.jenkins.plugins.greyrelease.jira.JiraException;
import io.jenkins.plugins.greyrelease.jira.Ticket;
import io.jenkins.plugins.greyrelease.jira.TicketLink;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs {@code jiraChange}: finds or creates the ticket, checks its status, performs the transition, and updates the
 * run's comment. Idempotent: a rerun finds the results of the earlier run.
 *
 * <p>Runs on the host's threads.
 */
final class JiraChangeRun extends AbstractTask {
    private static final String CREATED = "ticket";

    private final JiraChangeArgs args;

    JiraChangeRun(StepEnvironment host, JiraChangeArgs args) {
        super(host);
        this.args = args;
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        if (host.services().jira().isEmpty()) {
            return CompletableFuture.completedFuture(new StepOutcome(
                    Status.REFUSED,
                    "no Jira is configured; give its address and credentials (" + ExternalServices.WHERE + ")",
                    Map.of()));
        }
        Jira jira = host.services().jira().get();
        jira.isCloud()
                .thenCompose(cloud -> step("looks for the ticket", () -> find(jira, cloud))
                        .thenApply(this::fit)
                        .thenApply(this::tied)
                        .thenCompose(ticket -> step("makes the transition", () -> moved(jira, cloud, ticket)))
                        .thenCompose(ticket -> step("comments", () -> told(jira, cloud, ticket))))
                .whenComplete((ticket, failure) -> host.scheduler().execute(() -> {
                    if (failure == null) {
                        outcome.complete(new StepOutcome(Status.SUCCESS, "", result(ticket)));
                    } else {
                        fail(Causes.of(failure));
                    }
                }));
        return outcome;
    }

    private CompletableFuture<Ticket> step(String doing, Supplier<CompletableFuture<Ticket>> next) {
        if (stoppedBy != null) {
            throw new StoppedException("stopped by " + stoppedBy + "; running the step again goes on");
        }
        status = doing;
        return next.get();
    }

    private CompletableFuture<Ticket> find(Jira jira, boolean cloud) {
        if (args.issue().isPresent()) {
            String asked = args.issue().get();
            return jira.ticket(cloud, asked).thenApply(ticket -> {
                if (!ticket.key().equals(asked)) {
                    host.log("jiraChange: " + asked + " was moved and is " + ticket.key() + " now");
                }
                return ticket;
            });
        }
        Optional<String> made =
                host.kept(CREATED).or(() -> host.news().tickets().createdWith(label()));
        return made.map(key -> jira.ticket(cloud, key).thenApply(Optional::of).exceptionally(failure -> {
                    if (Causes.of(failure) instanceof JiraException) {
                        // The ticket has been deleted since.
                        return Optional.empty();
                    }
                    throw new CompletionException(Causes.of(failure));
                }))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                .thenCompose(known -> known.isPresent()
                        ? CompletableFuture.completedFuture(known)
                        : jira.labelled(cloud, args.project().orElseThrow(), label()))
                .thenCompose(found -> {
                    if (found.isPresent()) {
                        host.log("jiraChange: goes on with " + found.get().key() + ", which this run has created");
                        return CompletableFuture.completedFuture(found.get());
                    }
                    return create(jira, cloud);
                });
    }

    /**
     * Creates the ticket and stores its key, because Jira Cloud takes seconds or minutes to find a new ticket by label.
     */
    private CompletableFuture<Ticket> create(Jira jira, boolean cloud) {
        return jira.create(
                        cloud,
                        args.project().orElseThrow(),
                        args.summary().orElseThrow(),
                        args.type(),
                        label(),
                        args.fields())
                .thenCompose(ticket -> {
                    host.news().tickets().created(label(), ticket.key());
                    host.log("jiraChange: created " + ticket.key() + " " + ticket.url());
                    return host.keep(CREATED, ticket.key()).thenApply(kept -> ticket);
                });
    }

    /**
     * Derives the ticket's label from the run and the summary, so that the ticket can be found again. Labels cannot
     * contain spaces.
     */
    private String label() {
        String what = host.run().id() + "\n" + args.summary().orElse("");
        return "grey-release-" + UUID.nameUUIDFromBytes(what.getBytes(StandardCharsets.UTF_8));
    }

    private Ticket fit(Ticket ticket) {
        boolean there = args.transitions()
                .start()
                .filter(ticket.status()::equalsIgnoreCase)
                .isPresent();
        if (args.require().isEmpty() && ticket.closed() && !there) {
            throw new JiraException(ticket.key() + " is closed: its status is '" + ticket.status()
                    + "'; reopen it, take" + " another one, or name this status in 'require'");
        }
        if (!args.require().isEmpty() && args.require().stream().noneMatch(ticket.status()::equalsIgnoreCase)) {
            throw new JiraException(ticket.key() + " has the status '" + ticket.status() + "', and must have '"
                    + String.join("' or '", args.require()) + "'; " + ticket.url());
        }
        return ticket;
    }

    /** Links the ticket to the run, so that it receives comments about the run's progress and result. */
    private Ticket tied(Ticket ticket) {
        TicketTransitions last = args.transitions();
        host.news()
                .tickets()
                .link(TicketLink.begin(
                        host.run().id(),
                        host.run().url(),
                        ticket.key(),
                        last.success().orElse(""),
                        last.failure().orElse(""),
                        args.transitionFields()));
        return ticket;
    }

    private CompletableFuture<Ticket> moved(Jira jira, boolean cloud, Ticket ticket) {
        if (args.transitions().start().isEmpty()) {
            return CompletableFuture.completedFuture(ticket);
        }
        String start = args.transitions().start().get();
        return jira.transition(cloud, ticket, start, args.transitionFields()).thenApply(now -> {
            if (!now.status().equals(ticket.status())) {
                host.log("jiraChange: " + now.key() + " went from '" + ticket.status() + "' to '" + now.status() + "'");
            }
            return now;
        });
    }

    private CompletableFuture<Ticket> told(Jira jira, boolean cloud, Ticket ticket) {
        if (args.comment().isEmpty()) {
            return CompletableFuture.completedFuture(ticket);
        }
        RunRef run = host.run();
        return jira.tell(
                        cloud, ticket.key(), run.id(), run.url(), args.comment().get())
                .thenApply(done -> ticket);
    }

    private static Map<String, Object> result(Ticket ticket) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("issue", ticket.key());
        result.put("status", ticket.status());
        result.put("url", ticket.url());
        return result;
    }

    private void fail(Throwable cause) {
        if (cause instanceof StoppedException) {
            finish(Status.ABORTED, cause.getMessage());
        } else if (cause instanceof JiraException || cause instanceof HttpFailure) {
            finish(Status.FAILURE, cause.getMessage());
        } else {
            outcome.completeExceptionally(cause);
        }
    }

    /** Ends the chain of futures after a stop. */
    private static final class StoppedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StoppedException(String message) {
            super(message, null, false, false);
        }
    }
}
