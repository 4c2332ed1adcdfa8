package io.jenkins.plugins.greyrelease.approval;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;

/**
 * What a person said.
 *
 * @param person who, as the host knows people
 * @param yes or no
 * @param at when, by the wall clock
 * @param comment may be empty
 * @param from where it was given, such as {@code page} or {@code REST}
 * @param ballot what the person was shown
 */
public record Vote(String person, boolean yes, Instant at, String comment, String from, VoteSubject ballot) {
    /** Characters of a comment: the record of a release keeps all of them, and has little room. */
    public static final int LONGEST_COMMENT = 2000;

    /** Values of {@link #from} are stored, and identify a vote: never reword them. */
    public static final String PAGE = "page";

    /** Followed by the id of the click. */
    public static final String SLACK_CLICK = "Slack, click ";

    /** A value of {@link #from} as a message. */
    public static Message origin(String from) {
        if (from.startsWith(SLACK_CLICK)) {
            return Message.of("approval.from-slack", "Slack, click {0}", from.substring(SLACK_CLICK.length()));
        }
        return from.equals(PAGE) ? Message.of("approval.from-page", "page") : Message.plain(from);
    }

    /** A comment that was given where nobody can be told that it is too long. */
    public static String shortened(String comment) {
        return comment.length() <= LONGEST_COMMENT
                ? comment
                : comment.substring(0, LONGEST_COMMENT) + "… (" + comment.length() + " characters)";
    }

    /** {@code alice said yes}. */
    public Message message() {
        return yes
                ? Message.of("approval.said-yes", "{0} said yes", person)
                : Message.of("approval.said-no", "{0} said no", person);
    }
}
