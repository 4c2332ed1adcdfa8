package io.jenkins.plugins.greyrelease.jenkins.approval;

import hudson.model.Cause;
import hudson.model.Run;
import io.jenkins.plugins.greyrelease.approval.Authorship;
import io.jenkins.plugins.greyrelease.approval.Identity;
import io.jenkins.plugins.greyrelease.approval.SourceHistory;
import io.jenkins.plugins.greyrelease.image.checkout.CommitAuthor;
import io.jenkins.plugins.greyrelease.image.checkout.CommitHistory;
import io.jenkins.plugins.greyrelease.jenkins.release.Production;
import io.jenkins.plugins.greyrelease.jenkins.release.RunCommits;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalSummary.Commit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * People who are involved in a run's change: those who started the run or an upstream run, and the authors of all
 * commits that are released but do not run yet, with the Jenkinsfile and shared libraries. Authors in Jenkins'
 * changelogs since the last successful run are included.
 *
 * <p>Does not include: people who edited a Pipeline script on the job's page.
 *
 * @param people what each person did, by the person's key
 * @param unknown why there may be more people, in words
 */
record Duties(Map<String, Message> people, List<Message> unknown) {

    /** Looks people up. */
    interface Who {
        /** The user behind a commit's author. */
        Identity of(CommitAuthor author);

        /** Whether the security realm has a user with this id. */
        boolean isUser(String id);

        /** One key for all spellings of a user id. */
        String key(String id);
    }

    /**
     * Finds these people.
     *
     * @param image the image to release; empty: not known
     * @param before what ran when the run began
     * @param made the commit that an image was built from
     */
    static Duties of(Run<?, ?> run, String image, Production before, Function<String, Optional<String>> made, Who who) {
        Map<String, Message> people = new LinkedHashMap<>();
        starters(run.getCauses(), Message.of("briefing.started-run", "started the run"), people, who::key);
        List<CommitHistory> checkouts = RunCommits.of(run);
        Authorship authors = Authorship.of(
                new SourceHistory(
                        checkouts,
                        before.commits(made),
                        Changelogs.since(before.runs(), run, who::isUser),
                        made.apply(image)),
                who::of);
        authors.users().forEach((user, what) -> people.putIfAbsent(who.key(user), what));
        for (Commit commit : Changelogs.sinceSuccess(run)) {
            people.putIfAbsent(
                    who.key(commit.author()), Message.of("briefing.committed", "committed {0}", commit.id()));
        }
        return new Duties(people, authors.unknown());
    }

    private static void starters(
            List<Cause> causes, Message what, Map<String, Message> people, UnaryOperator<String> key) {
        for (Cause cause : causes) {
            if (cause instanceof Cause.UserIdCause user && user.getUserId() != null) {
                people.putIfAbsent(key.apply(user.getUserId()), what);
            } else if (cause instanceof Cause.UpstreamCause upstream) {
                starters(
                        upstream.getUpstreamCauses(),
                        Message.of("briefing.started-upstream", "started the run that started this one"),
                        people,
                        key);
            }
        }
    }
}
