package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Optional;

/**
 * The release group that a member's release belongs to, as the member's release record stores it.
 *
 * @param release the group's release ID
 */
public record GroupDetails(String release, GroupLayout layout) {

    /** The key of the details in a recorded event. */
    public static final String KEY = "group";

    public ObjectNode json() {
        return Json.createObjectNode().put("release", release).put("layout", layout.text());
    }

    /** Returns the group of the release that these events belong to. */
    public static Optional<GroupDetails> in(List<RecordedEvent> events) {
        return events.stream()
                .map(event -> event.line().path(KEY))
                .flatMap(node -> GroupLayout.read(node.path("layout").asText())
                        .map(layout -> new GroupDetails(node.path("release").asText(), layout))
                        .stream())
                .findFirst();
    }

    /** @param release the ID of a group, or that of one of its members */
    public static Optional<GroupDetails> find(List<ConfigMap> records, String release) {
        return records.stream()
                .flatMap(record -> AppRecord.of(record).events().stream())
                .flatMap(event -> in(List.of(event))
                        .filter(group -> group.release().equals(release)
                                || event.release().equals(release))
                        .stream())
                .findFirst();
    }

    public String describe() {
        return "release " + release + " of group " + layout.name();
    }
}
