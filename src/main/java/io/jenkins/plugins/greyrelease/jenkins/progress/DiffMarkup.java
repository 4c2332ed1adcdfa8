package io.jenkins.plugins.greyrelease.jenkins.progress;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.code;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.summary;

import io.jenkins.plugins.greyrelease.release.ReleaseDiff;
import io.jenkins.plugins.greyrelease.runtime.Message;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders the changes of a release. */
final class DiffMarkup {
    /** A longer section is collapsed. */
    private static final int MAX_EXPANDED_LINES = 25;

    /** Matches the sign of an added or removed line, which can follow the name of a member, of clusters or of a key. */
    private static final Pattern SIGN = Pattern.compile("(?:[\\w.-]+: )?(?:\\[[^]]*] )?(?:\\S+: key \\S+)?\\s*([+-]) ");

    private DiffMarkup() {}

    static DomContent of(ReleaseDiff diff) {
        return div(
                        h3(say("page.changes", "Changes")),
                        section(say("page.diff-fields", "Pod fields"), diff.fields()),
                        section(say("page.diff-template", "Pod template"), diff.template()),
                        section(say("page.diff-config", "Configuration"), diff.config()),
                        section(say("page.diff-objects", "Other objects"), diff.objects()))
                .withClass("grey-block");
    }

    private static DomContent section(String title, List<Message> lines) {
        return iff(
                !lines.isEmpty(),
                details(summary(title), div().withClass("grey-diff").with(each(lines, DiffMarkup::line)))
                        .condAttr(lines.size() <= MAX_EXPANDED_LINES, "open", ""));
    }

    private static DomContent line(Message line) {
        Matcher sign = SIGN.matcher(line.text());
        ContainerTag<?> shown = code(line.code().isEmpty() ? line.text() : line.shown());
        return sign.lookingAt() ? shown.withClass(sign.group(1).equals("+") ? "tone-good" : "tone-bad") : shown;
    }
}
