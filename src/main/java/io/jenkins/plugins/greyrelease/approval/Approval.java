package io.jenkins.plugins.greyrelease.approval;

import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The immutable record of one approval: the request, the votes and the outcome. Each change returns a new instance.
 * Once the approval is closed, the outcome is final. Later votes are added to the history but do not count.
 *
 * @param id the ID of the approval, unique within the run
 * @param message the prompt shown to approvers
 * @param ballot what users are currently asked to approve (the vote subject)
 * @param asked the time of the request
 * @param deadline the time at which votes stop counting; empty if there is no limit
 * @param shown the time at which each external voting system started to show the current subject, according to that
 *     system's clock
 * @param casts all votes, in order of arrival
 * @param notes the human-readable history
 */
public record Approval(
        String id,
        String message,
        ApprovalRules rules,
        VoteSubject ballot,
        Instant asked,
        Optional<Instant> deadline,
        Map<String, Instant> shown,
        List<RecordedVote> casts,
        List<Note> notes,
        ApprovalOutcome outcome) {
    private static final int CODE_LENGTH = 8;
    private static final Message TOO_LATE = Message.of("approval.too-late", "the approval deadline has passed");

    public Approval {
        shown = Collections.unmodifiableMap(new LinkedHashMap<>(shown));
        casts = List.copyOf(casts);
        notes = List.copyOf(notes);
    }

    /**
     * One line of the approval's history.
     *
     * @param changed whether this line marks a change in what users are asked to approve
     */
    public record Note(Instant at, Message message, boolean changed) {

        Note(Instant at, Message message) {
            this(at, message, false);
        }

        /** The English text. */
        public String text() {
            return message.text();
        }
    }

    /** Creates an open approval without votes. */
    public static Approval ask(
            String id,
            String message,
            ApprovalRules rules,
            VoteSubject ballot,
            Instant asked,
            Optional<Instant> deadline) {
        ApprovalOutcome open = new ApprovalOutcome.Open(0, rules.quorum(), Optional.empty());
        return new Approval(id, message, rules, ballot, asked, deadline, Map.of(), List.of(), List.of(), open);
    }

    /** Records a vote and recomputes the outcome. */
    public Approval vote(Vote vote, ApproverDirectory directory) {
        if (outcome.closed()) {
            return noted(
                    vote.at(),
                    Message.of(
                            "approval.vote-after-end",
                            "{0} ({1}), but the approval was already closed ({2})",
                            vote.message(),
                            Vote.origin(vote.from()),
                            outcome.title()));
        }
        VoteCounter count = new VoteCounter(rules, ballot, directory);
        Optional<Message> objection = isPastDeadline(vote.at()) ? Optional.of(TOO_LATE) : count.objection(vote);
        boolean isRepeatVote =
                votes().stream().anyMatch(each -> directory.key(each.person()).equals(directory.key(vote.person())));
        List<RecordedVote> all = new ArrayList<>(casts);
        all.add(new RecordedVote(vote, objection));
        Approval cast = new Approval(id, message, rules, ballot, asked, deadline, shown, all, notes, outcome)
                .recount(vote.at(), directory);
        Message what = vote.comment().isBlank()
                ? Message.of("approval.vote", "{0} ({1})", vote.message(), Vote.origin(vote.from()))
                : Message.of(
                        "approval.vote-with-comment",
                        "{0}, \"{1}\" ({2})",
                        vote.message(),
                        vote.comment(),
                        Vote.origin(vote.from()));
        Message note = objection
                .map(reason -> notCounted(what, reason))
                .orElseGet(() -> cast.withState(
                        isRepeatVote
                                ? Message.of("approval.vote-again", "{0} again, which still counts as one vote", what)
                                : what));
        return cast.notedBefore(notes.size(), new Note(vote.at(), note));
    }

    /** Returns the history message for a vote that does not count. */
    public static Message notCounted(Message vote, Message reason) {
        return Message.of("approval.not-counted", "{0}. The vote does not count: {1}", vote, reason);
    }

    /** Returns the reason why this vote would not count if it were cast now, or empty if it would count. */
    public Optional<String> objection(Vote vote, ApproverDirectory directory) {
        return objectionMessage(vote, directory).map(Message::text);
    }

    /** Like {@link #objection}, as a translatable message. */
    public Optional<Message> objectionMessage(Vote vote, ApproverDirectory directory) {
        if (outcome.closed()) {
            return Optional.of(Message.plain("the approval is already closed (" + outcome.name() + ")"));
        }
        return isPastDeadline(vote.at())
                ? Optional.of(TOO_LATE)
                : new VoteCounter(rules, ballot, directory).objection(vote);
    }

    /**
     * Returns the reason why an extra approving vote is required on top of the quorum, or empty if the quorum is
     * enough.
     */
    public Optional<Message> extraVoteReason(ApproverDirectory directory) {
        return new VoteCounter(rules, ballot, directory).extraVoteReason();
    }

    /** Whether the approval has enough votes and is only waiting for the release window to open. */
    public boolean waitsForWindow() {
        return outcome() instanceof ApprovalOutcome.Open open && open.enough();
    }

    /** Recounts the votes, for example at the deadline or when a release window opens. */
    public Approval recount(Instant now, ApproverDirectory directory) {
        if (outcome.closed()) {
            return this;
        }
        VoteCounter count = new VoteCounter(rules, ballot, directory);
        ApprovalOutcome next = count.outcome(casts, now, deadline);
        List<Note> updatedNotes = new ArrayList<>(notes);
        count.extraVoteReason().filter(text -> !hasNote(text)).ifPresent(text -> updatedNotes.add(new Note(now, text)));
        invalidatedVoteNotes(count).forEach(text -> updatedNotes.add(new Note(now, text)));
        if (next.closed()) {
            updatedNotes.add(new Note(now, state(next)));
        }
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, updatedNotes, next);
    }

    /**
     * Changes the vote subject, which is what users are asked to approve. Earlier votes no longer count, even if the
     * subject later changes back.
     */
    public Approval withSubject(VoteSubject now, Instant at) {
        if (outcome.closed() || ballot.equals(now)) {
            return this;
        }
        Message changes = ballot.changes(now).orElseThrow();
        int voted = votes().size();
        Message text =
                switch (voted) {
                    case 0 ->
                        Message.of(
                                "approval.changed",
                                "the pending approval request changed: {0}. No votes had been cast",
                                changes);
                    case 1 ->
                        Message.of(
                                "approval.changed-after-vote",
                                "the pending approval request changed: {0}. The earlier vote no longer counts",
                                changes);
                    default ->
                        Message.of(
                                "approval.changed-after-votes",
                                "the pending approval request changed: {0}. The {1} earlier votes no longer count",
                                changes,
                                voted);
                };
        Optional<Message> reason = Optional.of(VoteCounter.outdated(changes));
        List<RecordedVote> all = casts.stream()
                .map(cast -> cast.objectionText().isEmpty() ? new RecordedVote(cast.vote(), reason) : cast)
                .toList();
        ApprovalOutcome open = new ApprovalOutcome.Open(0, ((ApprovalOutcome.Open) outcome).quorum(), Optional.empty());
        return new Approval(id, message, rules, now, asked, deadline, Map.of(), all, notes, open)
                .notedBefore(notes.size(), new Note(at, text, true));
    }

    /**
     * Records that an external system now displays the current vote subject.
     *
     * @param since the time at which the system started to display the subject, by that system's clock. A vote in that
     *     system applies to the subject only if it was cast after this time
     */
    public Approval shownIn(String place, Instant since, Instant at) {
        if (outcome.closed() || shown.containsKey(place)) {
            return this;
        }
        Map<String, Instant> all = new LinkedHashMap<>(shown);
        all.put(place, since);
        return new Approval(id, message, rules, ballot, asked, deadline, all, casts, notes, outcome)
                .noted(
                        at,
                        Message.of(
                                "approval.shown",
                                "{0} has been displaying the approval request (code {1}) since {2}",
                                place,
                                code(),
                                since));
    }

    /**
     * Whether this vote has already been recorded. A recorded vote matches only if it has the same origin (see
     * {@link Vote#from}).
     */
    public boolean has(Vote vote) {
        return casts.stream()
                .map(RecordedVote::vote)
                .anyMatch(each -> each.from().equals(vote.from())
                        && each.person().equals(vote.person())
                        && each.ballot().equals(vote.ballot()));
    }

    /**
     * Handles a vote that the voter has withdrawn in the system in which it was cast. If that vote was not being
     * counted, nothing changes.
     *
     * @param from the origin of the vote; see {@link Vote#from}
     */
    public Approval withdrawVote(String from, String reason, Instant at, ApproverDirectory directory) {
        List<Vote> withdrawnVotes =
                votes().stream().filter(vote -> vote.from().equals(from)).toList();
        if (outcome.closed() || withdrawnVotes.isEmpty()) {
            return this;
        }
        List<RecordedVote> all = casts.stream()
                .map(cast -> withdrawnVotes.contains(cast.vote())
                        ? new RecordedVote(cast.vote(), Optional.of(Message.plain(reason)))
                        : cast)
                .toList();
        Approval without = new Approval(id, message, rules, ballot, asked, deadline, shown, all, notes, outcome)
                .recount(at, directory);
        return without.noted(
                at,
                without.withState(Message.of(
                        "approval.vote-withdrawn",
                        "the vote of {0} ({1}) was withdrawn: {2}",
                        withdrawnVotes.get(0).person(),
                        Vote.origin(from),
                        reason)));
    }

    /**
     * Returns a revision number for this approval. The number starts at 1 and increases with each vote and each change
     * of the subject.
     */
    public int round() {
        long changes = notes.stream().filter(Note::changed).count();
        return 1 + casts.size() + (int) changes;
    }

    /**
     * Returns a short hash of the current subject, such as {@code 3f9a0b12}, so that users can verify that two systems
     * show the same request.
     */
    public String code() {
        String all = id + "\n" + String.join("\n", ballot.parts().values());
        return Hashes.sha256(all).substring(0, CODE_LENGTH);
    }

    /** Closes the approval because nothing is waiting for it any more. */
    public Approval withdrawn(Message reason, Instant at) {
        if (outcome.closed()) {
            return this;
        }
        ApprovalOutcome end = new ApprovalOutcome.Withdrawn(reason);
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, notes, end)
                .noted(at, state(end));
    }

    /**
     * Returns the valid votes on the current subject. The voters are not looked up again in the
     * {@link ApproverDirectory}.
     */
    public List<Vote> votes() {
        return casts.stream()
                .filter(cast -> cast.objectionText().isEmpty())
                .map(RecordedVote::vote)
                .toList();
    }

    /** Adds a line to the approval's history. */
    public Approval noted(Instant at, Message text) {
        return notedBefore(notes.size(), new Note(at, text));
    }

    /** Describes the current state or the result. */
    public String describe() {
        return state().text();
    }

    public Message state() {
        return state(outcome);
    }

    /**
     * Whether the history already contains this note. The note's text is compared too, because notes saved in version 1
     * of the storage format have no message code.
     */
    public boolean hasNote(Message message) {
        return notes.stream()
                .map(Note::message)
                .anyMatch(each -> each.text().equals(message.text())
                        || !each.code().isEmpty()
                                && each.code().equals(message.code())
                                && each.args().equals(message.args()));
    }

    private Approval notedBefore(int index, Note note) {
        List<Note> updatedNotes = new ArrayList<>(notes);
        updatedNotes.add(index, note);
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, updatedNotes, outcome);
    }

    private boolean isPastDeadline(Instant time) {
        return deadline.filter(end -> !time.isBefore(end)).isPresent();
    }

    private List<Message> invalidatedVoteNotes(VoteCounter count) {
        return votes().stream()
                .flatMap(vote -> count.objection(vote).stream()
                        .map(reason -> Message.of(
                                "approval.vote-lost", "the vote of {0} no longer counts: {1}", vote.person(), reason)))
                .distinct()
                .filter(text -> !hasNote(text))
                .toList();
    }

    private Message withState(Message note) {
        return outcome.closed() ? note : note.with(state());
    }

    private static Message state(ApprovalOutcome of) {
        if (of instanceof ApprovalOutcome.Open open) {
            Message votes = Message.of("approval.votes", "{0} of {1} approvals", open.yes(), open.quorum());
            return open.enough() ? opening(votes, open) : votes;
        } else if (of instanceof ApprovalOutcome.Approved approved) {
            return Message.of("approval.approved", "approved by {0}", String.join(", ", approved.by()));
        } else if (of instanceof ApprovalOutcome.Rejected rejected) {
            Vote no = rejected.by();
            return no.comment().isBlank()
                    ? Message.of("approval.rejected", "rejected by {0}", no.person())
                    : Message.of("approval.rejected-with-comment", "rejected by {0}: {1}", no.person(), no.comment());
        } else if (of instanceof ApprovalOutcome.TimedOut out) {
            return out.yes() == 0
                    ? Message.of("approval.timed-out", "timed out without any approval")
                    : Message.of(
                            "approval.timed-out-with-votes",
                            "timed out with only {0} of {1} approvals",
                            out.yes(),
                            out.quorum());
        }
        return Message.of("approval.withdrawn", "withdrawn: {0}", ((ApprovalOutcome.Withdrawn) of).why());
    }

    private static Message opening(Message votes, ApprovalOutcome.Open open) {
        return open.opens()
                .map(when -> Message.of(
                        "approval.window-opens", "{0}, waiting for the release window to open at {1}", votes, when))
                .orElse(Message.of(
                        "approval.window-never-opens", "{0}, but the release window will never open again", votes));
    }
}
