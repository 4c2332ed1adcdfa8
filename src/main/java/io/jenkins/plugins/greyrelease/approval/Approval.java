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
 * The record of one approval: what was asked, who said what, and what came of it. Immutable; each step gives a new one.
 * Once it is closed its outcome stays, and votes that still come are only noted.
 *
 * @param id unique in its run
 * @param message what is asked
 * @param rules whose votes count
 * @param ballot what votes are bound to now
 * @param asked when it was asked
 * @param deadline until when votes count; empty: for ever
 * @param shown where else people can see and answer it: since when they see what is asked now, by that place's clock
 * @param casts all votes, in the order they came
 * @param notes what happened, for people
 * @param outcome how it stands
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
    private static final int CODE = 8;
    private static final Message TOO_LATE = Message.of("approval.too-late", "the time for it was over");

    public Approval {
        shown = Collections.unmodifiableMap(new LinkedHashMap<>(shown));
        casts = List.copyOf(casts);
        notes = List.copyOf(notes);
    }

    /**
     * A line of the record.
     *
     * @param changed whether it says that votes are bound to something else from then on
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

    /** One that nobody has voted on. */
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

    /** A person votes. */
    public Approval vote(Vote vote, ApproverDirectory people) {
        if (outcome.closed()) {
            return noted(
                    vote.at(),
                    Message.of(
                            "approval.vote-after-end",
                            "{0} ({1}), too late: it is {2}",
                            vote.message(),
                            Vote.origin(vote.from()),
                            outcome.title()));
        }
        VoteCounter count = new VoteCounter(rules, ballot, people);
        Optional<Message> objection = late(vote.at()) ? Optional.of(TOO_LATE) : count.objection(vote);
        boolean again =
                votes().stream().anyMatch(each -> people.key(each.person()).equals(people.key(vote.person())));
        List<RecordedVote> all = new ArrayList<>(casts);
        all.add(new RecordedVote(vote, objection));
        Approval cast = new Approval(id, message, rules, ballot, asked, deadline, shown, all, notes, outcome)
                .look(vote.at(), people);
        Message what = vote.comment().isBlank()
                ? Message.of("approval.vote", "{0} ({1})", vote.message(), Vote.origin(vote.from()))
                : Message.of(
                        "approval.vote-with-comment",
                        "{0}, \"{1}\" ({2})",
                        vote.message(),
                        vote.comment(),
                        Vote.origin(vote.from()));
        Message note = objection
                .map(why -> notCounted(what, why))
                .orElseGet(() -> cast.withState(
                        again ? Message.of("approval.vote-again", "{0}, again: it stays one vote", what) : what));
        return cast.notedBefore(notes.size(), new Note(vote.at(), note));
    }

    /** The note about a vote that does not count. */
    public static Message notCounted(Message vote, Message why) {
        return Message.of("approval.not-counted", "{0}, which does not count: {1}", vote, why);
    }

    /** Why this vote would not count if it were given now; empty: it would. */
    public Optional<String> objection(Vote vote, ApproverDirectory people) {
        return outcome.closed()
                ? Optional.of("it is " + outcome.name())
                : late(vote.at())
                        ? Optional.of(TOO_LATE.text())
                        : new VoteCounter(rules, ballot, people).objection(vote).map(Message::text);
    }

    /** Why one more person than the quorum has to say yes, in words; empty: the quorum is enough. */
    public Optional<Message> oneMore(ApproverDirectory people) {
        return new VoteCounter(rules, ballot, people).oneMore();
    }

    /** Whether the votes are sufficient, and only the release window is still closed. */
    public boolean waitsForWindow() {
        return outcome() instanceof ApprovalOutcome.Open open && open.enough();
    }

    /** Counts again: at a deadline, or when a window opens. */
    public Approval look(Instant now, ApproverDirectory people) {
        if (outcome.closed()) {
            return this;
        }
        VoteCounter count = new VoteCounter(rules, ballot, people);
        ApprovalOutcome next = count.outcome(casts, now, deadline);
        List<Note> said = new ArrayList<>(notes);
        count.oneMore().filter(text -> !hasNote(text)).ifPresent(text -> said.add(new Note(now, text)));
        lost(count).forEach(text -> said.add(new Note(now, text)));
        if (next.closed()) {
            said.add(new Note(now, state(next)));
        }
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, said, next);
    }

    /** What votes are bound to is another by now: those before do not count, even if it becomes the same again. */
    public Approval rebound(VoteSubject now, Instant at) {
        if (outcome.closed() || ballot.equals(now)) {
            return this;
        }
        Message changes = ballot.changes(now).orElseThrow();
        int voted = votes().size();
        Message text =
                switch (voted) {
                    case 0 -> Message.of("approval.changed", "changed while it waited: {0}; nobody had voted", changes);
                    case 1 ->
                        Message.of(
                                "approval.changed-after-vote",
                                "changed while it waited: {0}; the vote before does not count",
                                changes);
                    default ->
                        Message.of(
                                "approval.changed-after-votes",
                                "changed while it waited: {0}; the {1} votes before do not count",
                                changes,
                                voted);
                };
        Optional<Message> why = Optional.of(VoteCounter.outdated(changes));
        List<RecordedVote> all = casts.stream()
                .map(cast -> cast.refused().isEmpty() ? new RecordedVote(cast.vote(), why) : cast)
                .toList();
        ApprovalOutcome open = new ApprovalOutcome.Open(0, ((ApprovalOutcome.Open) outcome).quorum(), Optional.empty());
        return new Approval(id, message, rules, now, asked, deadline, Map.of(), all, notes, open)
                .notedBefore(notes.size(), new Note(at, text, true));
    }

    /**
     * What is asked now is seen in another place.
     *
     * @param since from then on a vote there, by that place's clock, is for it
     */
    public Approval seen(String place, Instant since, Instant at) {
        if (outcome.closed() || shown.containsKey(place)) {
            return this;
        }
        Map<String, Instant> all = new LinkedHashMap<>(shown);
        all.put(place, since);
        return new Approval(id, message, rules, ballot, asked, deadline, all, casts, notes, outcome)
                .noted(at, Message.of("approval.shown", "{0} shows it as {1} since {2}", place, code(), since));
    }

    /** Whether it has this vote already, from the same place. */
    public boolean has(Vote vote) {
        return casts.stream()
                .map(RecordedVote::vote)
                .anyMatch(each -> each.from().equals(vote.from())
                        && each.person().equals(vote.person())
                        && each.ballot().equals(vote.ballot()));
    }

    /**
     * Called when a vote was withdrawn where it was given; does nothing if it did not count.
     *
     * @param from where it was given, see {@link Vote#from}
     * @param why in words
     */
    public Approval takenBack(String from, String why, Instant at, ApproverDirectory people) {
        List<Vote> back =
                votes().stream().filter(vote -> vote.from().equals(from)).toList();
        if (outcome.closed() || back.isEmpty()) {
            return this;
        }
        List<RecordedVote> all = casts.stream()
                .map(cast -> back.contains(cast.vote())
                        ? new RecordedVote(cast.vote(), Optional.of(Message.plain(why)))
                        : cast)
                .toList();
        Approval without =
                new Approval(id, message, rules, ballot, asked, deadline, shown, all, notes, outcome).look(at, people);
        return without.noted(
                at,
                without.withState(Message.of(
                        "approval.vote-withdrawn",
                        "the vote of {0} ({1}) was taken back: {2}",
                        back.get(0).person(),
                        Vote.origin(from),
                        why)));
    }

    /** Which question it asks: another one after each vote, and after each change of what it is about. From 1. */
    public int round() {
        long changes = notes.stream().filter(Note::changed).count();
        return 1 + casts.size() + (int) changes;
    }

    /**
     * A short name of what is asked now, by which people see that two places show the same, such as {@code 3f9a0b12}.
     */
    public String code() {
        String all = id + "\n" + String.join("\n", ballot.parts().values());
        return Hashes.sha256(all).substring(0, CODE);
    }

    /** Nobody waits for it any more. */
    public Approval withdrawn(Message why, Instant at) {
        if (outcome.closed()) {
            return this;
        }
        ApprovalOutcome end = new ApprovalOutcome.Withdrawn(why);
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, notes, end)
                .noted(at, state(end));
    }

    /** The votes that count for what is asked now, as far as is known without asking who people are. */
    public List<Vote> votes() {
        return casts.stream()
                .filter(cast -> cast.refused().isEmpty())
                .map(RecordedVote::vote)
                .toList();
    }

    /** Adds a line to the record. */
    public Approval noted(Instant at, Message text) {
        return notedBefore(notes.size(), new Note(at, text));
    }

    /** How it stands or ended, for people. */
    public String words() {
        return state().text();
    }

    /** The state or the result as a message. */
    public Message state() {
        return state(outcome);
    }

    /** Whether the record has this note already. Notes of earlier versions have only their text. */
    public boolean hasNote(Message message) {
        return notes.stream()
                .map(Note::message)
                .anyMatch(each -> each.text().equals(message.text())
                        || !each.code().isEmpty()
                                && each.code().equals(message.code())
                                && each.args().equals(message.args()));
    }

    private Approval notedBefore(int index, Note note) {
        List<Note> said = new ArrayList<>(notes);
        said.add(index, note);
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, said, outcome);
    }

    private boolean late(Instant time) {
        return deadline.filter(end -> !time.isBefore(end)).isPresent();
    }

    private List<Message> lost(VoteCounter count) {
        return votes().stream()
                .flatMap(vote -> count.objection(vote).stream()
                        .map(why -> Message.of(
                                "approval.vote-lost",
                                "the vote of {0} does not count any more: {1}",
                                vote.person(),
                                why)))
                .distinct()
                .filter(text -> !hasNote(text))
                .toList();
    }

    private Message withState(Message note) {
        return outcome.closed() ? note : note.with(state());
    }

    private static Message state(ApprovalOutcome of) {
        if (of instanceof ApprovalOutcome.Open open) {
            Message votes = Message.of("approval.votes", "{0} of {1}", open.yes(), open.quorum());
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
                    ? Message.of("approval.timed-out", "nobody approved it in time")
                    : Message.of(
                            "approval.timed-out-with-votes",
                            "only {0} of {1} approved it in time",
                            out.yes(),
                            out.quorum());
        }
        return Message.of("approval.withdrawn", "withdrawn: {0}", ((ApprovalOutcome.Withdrawn) of).why());
    }

    private static Message opening(Message votes, ApprovalOutcome.Open open) {
        return open.opens()
                .map(when -> Message.of(
                        "approval.window-opens", "{0}, waits for the release window, which opens at {1}", votes, when))
                .orElse(Message.of(
                        "approval.window-never-opens", "{0}, and the release window never opens again", votes));
    }
}
