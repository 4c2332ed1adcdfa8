package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/** The schema of one kind of route: the location of its rules, and how a rule specifies backends and matches. */
interface RouteFormat {
    /** Returns a copy of the rules in a route's spec. */
    ArrayNode rules(JsonNode spec);

    /** Replaces the rules in a route's spec. */
    void setRules(ObjectNode spec, ArrayNode rules);

    /** The name of a rule's list of matches. */
    String matches();

    /** The name of a rule's list of backend references. */
    String refs();

    /** Whether the first matching rule wins. Otherwise the most specific rule wins, and order only breaks ties. */
    boolean isInOrder();

    /** The Service or subset that a reference points to, or empty for any other kind of backend. */
    Optional<Target> target(JsonNode ref);

    /** The namespace that a reference to a Service specifies. Empty means the route's namespace. */
    Optional<String> namespace(JsonNode ref);

    /** The port of a reference, or 0 if it has none. */
    int port(JsonNode ref);

    /**
     * Returns the weight that gateways use for a backend reference.
     *
     * @param isAlone whether the reference is the only one in its rule
     */
    int weight(JsonNode ref, boolean isAlone);

    /** Returns a match's header conditions and query parameter conditions. */
    List<HeaderMatch> conditions(JsonNode match);

    /**
     * Returns a copy of the match without certain conditions. A condition is removed if it is on the same header or
     * query parameter as {@code condition}.
     */
    JsonNode without(JsonNode match, HeaderMatch condition);

    /** Copies the reference, and points the copy to the given Service. */
    ObjectNode to(ObjectNode ref, String service);

    /**
     * Makes a backend reference set the lane header.
     *
     * @param value empty to remove the header instead
     */
    void mark(ObjectNode ref, String value);

    /** Undoes {@link #mark}. */
    void unmark(ObjectNode ref);

    /** Makes a rule mirror the given percentage of its requests to the referenced Service. */
    void mirror(ObjectNode rule, ObjectNode ref, int percent);

    /** Removes the mirrors that point to a Service of this release. */
    void unmirror(ObjectNode rule, Predicate<JsonNode> isOurs);

    /** Removes the matching items from a list, and removes the list if it becomes empty. */
    static void removeIf(ObjectNode rule, String list, Predicate<JsonNode> predicate) {
        if (rule.get(list) instanceof ArrayNode items
                && StreamSupport.stream(items.spliterator(), false).anyMatch(predicate)) {
            ArrayNode remaining = rule.putArray(list);
            items.forEach(item -> {
                if (!predicate.test(item)) {
                    remaining.add(item);
                }
            });
            if (remaining.isEmpty()) {
                rule.remove(list);
            }
        }
    }

    /** Appends a condition to a match. */
    void addCondition(ObjectNode match, HeaderMatch condition);
}
