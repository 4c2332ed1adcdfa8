package io.jenkins.plugins.greyrelease.approval;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Optional;

/**
 * Looks people up: again at each vote and at each count, so that a lost right is noticed.
 *
 * <p>Threads: called on the threads of votes and timers; may take a while, because people are looked up.
 */
public interface ApproverDirectory {

    /**
     * Whether a person is, or belongs to, one of these.
     *
     * @param approvers names of users and groups; empty: everybody with the right to approve here
     */
    boolean isOneOf(String person, List<String> approvers);

    /** Whether votes of a person count here at all, whoever the approvers of one approval are. */
    default boolean admits(String person) {
        return true;
    }

    /** What a person has to do with the change, such as {@code started the run}; empty: nothing that is known. */
    Optional<Message> involved(String person);

    /** Why somebody may have to do with the change of whom {@link #involved} knows nothing, in words; empty: nobody. */
    default List<Message> unknownAuthors() {
        return List.of();
    }

    /** Whether a person may stop the run, and so may say no without being an approver. */
    boolean mayStop(String person);

    /** Who here has this account in another system; empty: nobody, or it could be several. */
    default Optional<String> known(Account account) {
        return Optional.empty();
    }

    /** The same for all ways of writing one person's name. */
    default String key(String person) {
        return person;
    }
}
