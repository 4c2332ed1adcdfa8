package io.jenkins.plugins.greyrelease.jira;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The stored link between a run and a ticket, with the pending comment lines and the final transitions. Immutable.
 *
 * @param run the run's current ID, such as {@code shop/release#12}
 * @param comment the run's ID when its comment was created, which identifies the comment
 * @param page the URL of the run's page; empty if there is none
 * @param issue the ticket key
 * @param success the transition name, transition ID or status to apply if the run succeeds; empty for none
 * @param failure the same for a run that does not succeed
 * @param fields values for the transitions' fields, by ID or name
 * @param waiting the lines not yet written to the comment, oldest first
 * @param told the IDs of recently received notifications
 * @param end how the run ended
 */
public record TicketLink(
        String run,
        String comment,
        String page,
        String issue,
        String success,
        String failure,
        Map<String, Object> fields,
        List<Said> waiting,
        List<String> told,
        End end) {
    /** The comment has no room for more lines. The oldest are dropped first. */
    private static final int MAX_PENDING_LINES = 200;

    public TicketLink {
        // files from earlier versions lack this field
        fields = fields == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        waiting = List.copyOf(waiting);
        told = List.copyOf(told);
    }

    /**
     * A line for the comment.
     *
     * @param at ISO 8601
     */
    public record Said(String at, String text) {}

    /** How a run ended, and whether the final transition is still pending. */
    public enum End {
        /** The run has not ended. */
        NONE,
        SUCCESS,
        FAILURE,
        /** The final transition was applied or has been abandoned. */
        SETTLED
    }

    /** Creates a new link. */
    public static TicketLink create(
            String run, String page, String issue, String success, String failure, Map<String, Object> fields) {
        return new TicketLink(run, run, page, issue, success, failure, fields, List.of(), List.of(), End.NONE);
    }

    /** Returns a copy with an additional pending line. */
    TicketLink with(Said line, List<String> ids) {
        List<Said> more = new ArrayList<>(waiting);
        more.add(line);
        return new TicketLink(
                run,
                comment,
                page,
                issue,
                success,
                failure,
                fields,
                more.subList(Math.max(0, more.size() - MAX_PENDING_LINES), more.size()),
                ids,
                end);
    }

    /** Returns a copy without the lines that have been written. */
    TicketLink without(List<Said> lines) {
        List<Said> rest = new ArrayList<>(waiting);
        rest.removeAll(lines);
        return new TicketLink(run, comment, page, issue, success, failure, fields, rest, told, end);
    }

    /** Returns a copy with the transitions of a later step call, where that call specifies any. */
    TicketLink with(TicketLink newer) {
        return new TicketLink(
                run,
                comment,
                newer.page,
                issue,
                newer.success.isEmpty() ? success : newer.success,
                newer.failure.isEmpty() ? failure : newer.failure,
                newer.fields.isEmpty() ? fields : newer.fields,
                waiting,
                told,
                end);
    }

    /** Returns a copy with a new end state. */
    TicketLink with(End now) {
        return new TicketLink(run, comment, page, issue, success, failure, fields, waiting, told, now);
    }

    /** Returns a copy for a renamed run. */
    TicketLink of(String otherRun) {
        return new TicketLink(otherRun, comment, page, issue, success, failure, fields, waiting, told, end);
    }

    /** Returns the pending transition, or an empty string if there is none. */
    String due() {
        return end == End.SUCCESS ? success : end == End.FAILURE ? failure : "";
    }
}
