package io.jenkins.plugins.greyrelease.gitlab;

import io.jenkins.plugins.greyrelease.runtime.Printable;
import java.util.stream.Collectors;

/** The comment on a merge request, in GitLab's Markdown. Pure. */
final class CommentText {
    private CommentText() {}

    /** What only the comments of this job begin with; people do not see it. */
    static String mark(CommitLink link) {
        // two hyphens would end what people do not see
        return "<!-- grey-release: " + Printable.line(link.job()).replace("--", "- -") + " -->";
    }

    /** The whole comment; empty while nothing is released. */
    static String of(CommitLink link) {
        if (link.apps().isEmpty()) {
            return "";
        }
        String run = link.page().isEmpty() ? code(link.run()) : "[" + code(link.run()) + "](" + link.page() + ")";
        return mark(link) + "\nRun " + run
                + " releases this merge request:\n\n| app | image | cluster | |\n|---|---|---|---|\n"
                + link.apps().stream().map(CommentText::rows).collect(Collectors.joining());
    }

    private static String rows(AppReport app) {
        String beginning = "| " + code(app.app()) + " | " + code(app.image()) + " | ";
        return app.clusters().isEmpty()
                ? beginning + " | " + app.state().word() + " |\n"
                : app.clusters().stream()
                        .map(each -> beginning + code(each.cluster()) + " | " + code(each.text()) + " |\n")
                        .collect(Collectors.joining());
    }

    /**
     * A code span, so that names and numbers in the text notify nobody and link to nothing. It has one line, because
     * GitLab runs a line that starts with a slash as a quick action.
     */
    private static String code(String text) {
        // A backslash before a pipe would cancel the one that escapes it.
        String plain = Printable.line(text).replace('`', '\'').replace("\\|", "\\ |");
        return text.isEmpty() ? "" : "`" + plain.replace("|", "\\|") + "`";
    }
}
