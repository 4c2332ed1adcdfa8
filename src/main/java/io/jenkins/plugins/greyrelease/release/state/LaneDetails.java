package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Stores a member's part in a traffic lane next to its {@link GroupDetails}, so that the rollback of a finished group
 * can use the same lane. The stored request cannot provide it, because each later release replaces that request.
 */
public final class LaneDetails {

    private static final String KEY = "lane";
    private static final String ENTRY = "entry";
    private static final String ROUTES = "routes";

    private LaneDetails() {}

    /** Adds the lane of a policy, if it has one, to the result of {@link GroupDetails#json}. */
    public static ObjectNode added(ObjectNode group, TrafficPolicy policy) {
        if (policy.isInLane()) {
            ObjectNode lane =
                    group.putObject(KEY).put(ENTRY, !policy.marksLane().isEmpty());
            policy.routes().forEach(lane.putArray(ROUTES)::add);
        }
        return group;
    }

    /**
     * Returns the policy that undoes the release of these events, or empty if the release had no lane. The policy has
     * no weights and no conditions, because those were chosen for the batches of the new version.
     */
    public static Optional<TrafficPolicy> forRollback(List<RecordedEvent> events, String group) {
        return events.stream()
                .map(event -> event.line().path(GroupDetails.KEY).path(KEY))
                .filter(JsonNode::isObject)
                .findFirst()
                .map(lane -> lane.path(ENTRY).asBoolean()
                        ? TrafficPolicy.DEFAULT.marking(group, routes(lane))
                        : TrafficPolicy.following(group, routes(lane)));
    }

    private static List<String> routes(JsonNode lane) {
        return StreamSupport.stream(lane.path(ROUTES).spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
