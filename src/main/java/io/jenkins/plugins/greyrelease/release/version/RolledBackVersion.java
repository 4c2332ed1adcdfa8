package io.jenkins.plugins.greyrelease.release.version;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseBeginning;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A version that was rolled back in one cluster, from the last line of the release in the record.
 *
 * @param release the release that ended
 * @param asked whether a person asked for the rollback; otherwise the release had brought the version and rolled back
 *     by itself
 * @param from images of the version that was rolled back
 * @param template hash of its pod template
 * @param to images of the version that the cluster has had since; none: the record does not say
 */
public record RolledBackVersion(String release, boolean asked, List<String> from, String template, List<String> to) {
    /** Its key in the line. */
    public static final String KEY = "takenBack";

    public RolledBackVersion {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    /**
     * What the record keeps at the end of a release in one cluster; empty if nothing was rolled back there.
     *
     * @param fresh the new template there
     * @param old the one before
     */
    public static Optional<ObjectNode> note(
            Outcome outcome, Change change, Optional<PodTemplateSpec> fresh, Optional<PodTemplateSpec> old) {
        boolean asked = change instanceof Change.Earlier;
        boolean back = asked ? outcome == Outcome.RELEASED : outcome == Outcome.ROLLED_BACK;
        if (!back || fresh.isEmpty() || old.isEmpty()) {
            return Optional.empty();
        }
        PodTemplateSpec from = asked ? old.get() : fresh.get();
        PodTemplateSpec to = asked ? fresh.get() : old.get();
        ObjectNode node = Json.createObjectNode();
        PodImages.of(from).forEach(node.putArray("images")::add);
        node.put("template", TemplateHash.of(from));
        PodImages.of(to).forEach(node.putArray("to")::add);
        node.put("asked", asked);
        return Optional.of(node);
    }

    /** Whether only other fields than images were rolled back. */
    boolean isOfSettings() {
        return from.equals(to);
    }

    /** All rollbacks in a record, the oldest first. Skips lines that cannot be read. */
    static List<RolledBackVersion> read(String events) {
        Map<String, String> brought = new HashMap<>();
        List<RolledBackVersion> found = new ArrayList<>();
        for (RecordedEvent event : RecordedEvent.all(events)) {
            ReleaseBeginning.in(event)
                    .flatMap(RolledBackVersion::newImage)
                    .ifPresent(image -> brought.put(event.release(), image));
            read(event, brought).ifPresent(found::add);
        }
        return found;
    }

    /** The image that a release brought, if that was its only change. Format 1 describes other changes in words. */
    private static Optional<String> newImage(ReleaseBeginning start) {
        List<String> images = new ArrayList<>(start.to());
        images.removeAll(start.from());
        return images.size() == 1
                        && !images.get(0).contains(" ")
                        && !start.back()
                        && start.config().isEmpty()
                ? Optional.of(images.get(0))
                : Optional.empty();
    }

    /** @param brought the new image of each release, for last lines that lack the details of the rollback */
    private static Optional<RolledBackVersion> read(RecordedEvent event, Map<String, String> brought) {
        String release = event.release();
        JsonNode node = event.line().path(KEY);
        if (node.isObject()) {
            return Optional.of(new RolledBackVersion(
                    release,
                    node.path("asked").asBoolean(),
                    texts(node.path("images")),
                    node.path("template").asText(),
                    texts(node.path("to"))));
        }
        return event.outcome().equals(Outcome.ROLLED_BACK.id()) && brought.containsKey(release)
                ? Optional.of(new RolledBackVersion(release, false, List.of(brought.get(release)), "", List.of()))
                : Optional.empty();
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(each -> texts.add(each.asText()));
        return texts;
    }
}
