package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.gitlab.Commits;
import io.jenkins.plugins.greyrelease.jira.Tickets;
import io.jenkins.plugins.greyrelease.notify.LinkStore;
import io.jenkins.plugins.greyrelease.notify.NotificationSender;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.List;
import java.util.Optional;

/** Notifiers for tests. */
public final class RunNotifiers {
    private RunNotifiers() {}

    /** Returns a notifier that sends nothing. */
    public static RunNotifier none(Scheduler scheduler) {
        return new RunNotifier(
                new NotificationSender(List::of, scheduler, line -> {}),
                new Tickets(Optional::empty, scheduler, LinkStore.none(), (run, line) -> {}, run -> false),
                new Commits(Optional::empty, scheduler, LinkStore.none(), (run, line) -> {}, run -> false));
    }
}
