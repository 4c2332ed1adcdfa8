package io.jenkins.plugins.greyrelease.approval;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Optional;

/**
 * A vote in the record.
 *
 * @param vote as it was given
 * @param objection why it does not count and never will; empty: it counts as long as its voter may vote
 */
public record RecordedVote(Vote vote, Optional<Message> objection) {

    /** The objection in English. */
    public Optional<String> refused() {
        return objection.map(Message::text);
    }
}
