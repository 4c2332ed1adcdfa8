package io.jenkins.plugins.greyrelease.approval;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a vote is about and bound to: it counts for exactly this and for nothing else. All parts are empty where the
 * approval belongs to no release.
 *
 * @param release id of the release
 * @param app the Deployment's name
 * @param plan the plan's whole hash
 * @param image what is released, by digest where it is known
 * @param batch which batch was done, such as {@code 1/3}
 * @param cluster where; several, separated by blanks, if a batch covers them
 */
public record VoteSubject(String release, String app, String plan, String image, String batch, String cluster) {
    /** That of an approval outside of any release. */
    public static final VoteSubject NONE = new VoteSubject("", "", "", "", "", "");

    private static final int MOST_NAMED = 10;

    /** Whether it belongs to a release. */
    public boolean ofRelease() {
        return !release.isEmpty();
    }

    /** The parts that differ from a newer one, in words, such as {@code the batch (1/3, now 2/3)}. */
    public Optional<Message> changes(VoteSubject newer) {
        Map<String, String> now = newer.parts();
        return parts().entrySet().stream()
                .filter(part -> !part.getValue().equals(now.get(part.getKey())))
                .map(part -> Message.of(
                        "approval.changed-part",
                        "{0} ({1}, now {2})",
                        name(part.getKey()),
                        shown(part.getValue()),
                        shown(now.get(part.getKey()))))
                .reduce((first, next) -> Message.of("approval.enumeration", "{0}, {1}", first, next));
    }

    /** Its parts by name, in order. */
    public Map<String, String> parts() {
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("release", release);
        parts.put("app", app);
        parts.put("plan", plan);
        parts.put("image", image);
        parts.put("batch", batch);
        parts.put("cluster", cluster);
        return parts;
    }

    /** For people: {@code batch 1/3 of cart in gd9-a, image …, plan 3f9a0b12c4d5}; empty outside of a release. */
    public String words() {
        return message().text();
    }

    /** The same as a message. */
    public Message message() {
        return ofRelease()
                ? Message.of(
                        "briefing.subject",
                        "batch {0} of {1} in {2}, image {3}, plan {4}",
                        batch,
                        app,
                        clusters(),
                        image,
                        plan.substring(0, Math.min(12, plan.length())))
                : Message.NONE;
    }

    private String clusters() {
        String[] names = cluster.split(" ");
        return names.length <= MOST_NAMED
                ? cluster
                : String.join(" ", Arrays.asList(names).subList(0, MOST_NAMED)) + " and " + (names.length - MOST_NAMED)
                        + " more clusters";
    }

    private static Message name(String part) {
        return switch (part) {
            case "release" -> Message.of("approval.part.release", "the release");
            case "app" -> Message.of("approval.part.app", "the app");
            case "plan" -> Message.of("approval.part.plan", "the plan");
            case "image" -> Message.of("approval.part.image", "the image");
            case "batch" -> Message.of("approval.part.batch", "the batch");
            default -> Message.of("approval.part.cluster", "the cluster");
        };
    }

    private static Message shown(String part) {
        return part.isEmpty() ? Message.of("approval.none", "none") : Message.plain(part);
    }
}
