package io.jenkins.plugins.greyrelease.jenkins.progress;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.span;

import io.jenkins.plugins.greyrelease.release.ImageChange;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Course;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Member;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders the old and the new version of an app. */
final class VersionMarkup {
    private static final Pattern IMAGE = Pattern.compile("((?:[^ @]*/)?[^ :@/]+)[:@]([^ /]+)");
    private static final Pattern LONG_DIGEST = Pattern.compile("(sha256:[0-9a-f]{12})[0-9a-f]+");

    private VersionMarkup() {}

    /** Renders one line for each different change. Clusters can start from different versions. */
    static DomContent of(Member member) {
        Map<ImageChange, List<String>> clusters = changes(member);
        return div().withClass("grey-versions")
                .with(each(clusters.entrySet(), each -> div(tags(each.getKey()), span(" "), note(each.getKey()))
                        .with(iff(
                                clusters.size() > 1,
                                span(" (" + FiguresMarkup.names(each.getValue()) + ")")
                                        .withClass("grey-note")
                                        .attr("translate", "no")))));
    }

    /** Renders the first change without its repository. */
    static DomContent brief(Member member) {
        return tags(changes(member).keySet().iterator().next());
    }

    private static Map<ImageChange, List<String>> changes(Member member) {
        Map<ImageChange, List<String>> clusters = new LinkedHashMap<>();
        for (Course course : member.courses()) {
            ImageChange version = course.version();
            if (version != null) {
                clusters.computeIfAbsent(version, any -> new ArrayList<>()).add(course.cluster());
            }
        }
        return clusters.isEmpty() ? Map.of(new ImageChange("", member.image()), List.of()) : clusters;
    }

    private static DomContent tags(ImageChange change) {
        int prefix = repository(change).map(name -> name.length() + 1).orElse(0);
        ContainerTag<?> all = span().withClass("grey-version");
        if (!change.from().isEmpty() && !change.from().equals(change.to())) {
            all.with(image(change.from(), prefix).withClass("grey-muted"), span(" → "));
        }
        return all.with(image(change.to(), prefix));
    }

    private static ContainerTag<?> image(String image, int prefix) {
        return code(LONG_DIGEST.matcher(image.substring(prefix)).replaceAll("$1…"))
                .withTitle(image);
    }

    private static DomContent note(ImageChange change) {
        ContainerTag<?> note = span().withClass("grey-note");
        repository(change).ifPresent(name -> note.with(code(name), span(" ")));
        if (change.from().isEmpty()) {
            note.with(span(say("page.old-version-unknown", "(no old version is recorded)")));
        } else if (change.from().equals(change.to())) {
            note.with(span(say("page.same-image", "(the image does not change)")));
        }
        return note;
    }

    /** Returns the repository if each version is one image and both are in the same repository. */
    private static Optional<String> repository(ImageChange change) {
        Matcher from = IMAGE.matcher(change.from().isEmpty() ? change.to() : change.from());
        Matcher to = IMAGE.matcher(change.to());
        return from.matches() && to.matches() && from.group(1).equals(to.group(1))
                ? Optional.of(to.group(1))
                : Optional.empty();
    }
}
