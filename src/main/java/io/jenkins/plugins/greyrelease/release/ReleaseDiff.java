package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.stream.Stream;

/**
 * The changes of a release, without secrets and limited in size. Runs store the diff as JSON.
 *
 * @param fields see {@link Release#changes}
 * @param template see {@link Release#patchedLines}
 * @param config see {@link Release#configChanges}
 * @param objects see {@link Release#objectChanges}
 */
public record ReleaseDiff(List<Message> fields, List<Message> template, List<Message> config, List<Message> objects) {
    public static final ReleaseDiff NONE = new ReleaseDiff(List.of(), List.of(), List.of(), List.of());

    /** Stands for the configuration changes until the old configuration has been read. */
    public static final String LOADING = "the configuration changes are still being loaded";

    private static final int MAX_LINES = 200;
    private static final int MAX_LINE_LENGTH = 300;

    public ReleaseDiff {
        fields = List.copyOf(fields);
        template = List.copyOf(template);
        config = List.copyOf(config);
        objects = List.copyOf(objects);
    }

    public static ReleaseDiff of(Release release) {
        return new ReleaseDiff(
                limited(release.changes()),
                limited(Message.plain(release.patchedLines())),
                limited(Message.plain(release.configChanges())),
                limited(Message.plain(release.objectChanges())));
    }

    /** Whether more changes can become known. If a script applies the new version, its pods are unknown at first. */
    public boolean incomplete() {
        return fields.isEmpty() || config.stream().anyMatch(line -> line.text().endsWith(LOADING));
    }

    private static List<Message> limited(List<Message> lines) {
        Stream<Message> shown = lines.stream()
                .limit(MAX_LINES)
                .map(line -> line.text().length() <= MAX_LINE_LENGTH
                        ? line
                        : Message.plain(line.text().substring(0, MAX_LINE_LENGTH) + "…"));
        int more = lines.size() - MAX_LINES;
        return Stream.concat(
                        shown, more > 0 ? Stream.of(Message.of("briefing.more", "and {0} more", more)) : Stream.empty())
                .toList();
    }
}
