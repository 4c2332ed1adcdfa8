package io.jenkins.plugins.greyrelease.approval;

import io.jenkins.plugins.greyrelease.runtime.Hashes;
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
    public record Note(Instant at, String text, boolean changed) {
        Note(Instant at, String text) {
            this(at, text, false);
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
            return noted(vote.at(), vote.words() + " (" + vote.from() + "), too late: it is " + outcome.name());
        }
        VoteCounter count = new VoteCounter(rules, ballot, people);
        Optional<String> objection = late(vote.at()) ? Optional.of("the time for it was over") : count.objection(vote);
        boolean again =
                votes().stream().anyMatch(each -> people.key(each.person()).equals(people.key(vote.person())));
        List<RecordedVote> all = new ArrayList<>(casts);
        all.add(new RecordedVote(vote, objection));
        Approval cast = new Approval(id, message, rules, ballot, asked, deadline, shown, all, notes, outcome)
                .look(vote.at(), people);
        String what = vote.words() + (vote.comment().isBlank() ? "" : ", \"" + vote.comment() + "\"") + " ("
                + vote.from() + ")";
        String comes = objection
                .map(why -> ", which does not count: " + why)
                .orElse(again ? ", again: it stays one vote" + cast.standing() : cast.standing());
        return cast.notedBefore(notes.size(), new Note(vote.at(), what + comes));
    }

    /** Why this vote would not count if it were given now; empty: it would. */
    public Optional<String> objection(Vote vote, ApproverDirectory people) {
        return outcome.closed()
                ? Optional.of("it is " + outcome.name())
                : late(vote.at())
                        ? Optional.of("the time for it was over")
                        : new VoteCounter(rules, ballot, people).objection(vote);
    }

    /** Why one more person than the quorum has to say yes, in words; empty: the quorum is enough. */
    public Optional<String> oneMore(ApproverDirectory people) {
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
        count.oneMore()
                .filter(text -> notes.stream().noneMatch(note -> note.text().equals(text)))
                .ifPresent(text -> said.add(new Note(now, text)));
        lost(count).forEach(text -> said.add(new Note(now, text)));
        if (next.closed()) {
            said.add(new Note(now, words(next)));
        }
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, said, next);
    }

    /** What votes are bound to is another by now: those before do not count, even if it becomes the same again. */
    public Approval rebound(VoteSubject now, Instant at) {
        if (outcome.closed() || ballot.equals(now)) {
            return this;
        }
        List<String> changes = ballot.changes(now);
        int voted = votes().size();
        String text = "changed while it waited: " + String.join(", ", changes) + "; "
                + (voted == 0
                        ? "nobody had voted"
                        : voted == 1
                                ? "the vote before does not count"
                                : "the " + voted + " votes before do not count");
        Optional<String> why =
                Optional.of("it was for something else: changed meanwhile is " + String.join(", ", changes));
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
                .noted(at, place + " shows it as " + code() + " since " + since);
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
                .map(cast -> back.contains(cast.vote()) ? new RecordedVote(cast.vote(), Optional.of(why)) : cast)
                .toList();
        Approval without =
                new Approval(id, message, rules, ballot, asked, deadline, shown, all, notes, outcome).look(at, people);
        return without.noted(
                at,
                "the vote of " + back.get(0).person() + " (" + from + ") was taken back: " + why + without.standing());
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
    public Approval withdrawn(String why, Instant at) {
        if (outcome.closed()) {
            return this;
        }
        ApprovalOutcome end = new ApprovalOutcome.Withdrawn(why);
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, notes, end)
                .noted(at, words(end));
    }

    /** The votes that count for what is asked now, as far as is known without asking who people are. */
    public List<Vote> votes() {
        return casts.stream()
                .filter(cast -> cast.refused().isEmpty())
                .map(RecordedVote::vote)
                .toList();
    }

    /** Adds a line to the record. */
    public Approval noted(Instant at, String text) {
        return notedBefore(notes.size(), new Note(at, text));
    }

    /** How it stands or ended, for people. */
    public String words() {
        return words(outcome);
    }

    private Approval notedBefore(int index, Note note) {
        List<Note> said = new ArrayList<>(notes);
        said.add(index, note);
        return new Approval(id, message, rules, ballot, asked, deadline, shown, casts, said, outcome);
    }

    private boolean late(Instant time) {
        return deadline.filter(end -> !time.isBefore(end)).isPresent();
    }

    private List<String> lost(VoteCounter count) {
        return votes().stream()
                .flatMap(vote -> count.objection(vote).stream()
                        .map(why -> "the vote of " + vote.person() + " does not count any more: " + why))
                .distinct()
                .filter(text -> notes.stream().noneMatch(note -> note.text().equals(text)))
                .toList();
    }

    private String standing() {
        return outcome instanceof ApprovalOutcome.Open open ? ": " + words(open) : "";
    }

    private static String words(ApprovalOutcome of) {
        if (of instanceof ApprovalOutcome.Open open) {
            return open.yes() + " of " + open.quorum() + (open.enough() ? opening(open) : "");
        } else if (of instanceof ApprovalOutcome.Approved approved) {
            return "approved by " + String.join(", ", approved.by());
        } else if (of instanceof ApprovalOutcome.Rejected rejected) {
            Vote no = rejected.by();
            return "rejected by " + no.person() + (no.comment().isBlank() ? "" : ": " + no.comment());
        } else if (of instanceof ApprovalOutcome.TimedOut out) {
            return out.yes() == 0
                    ? "nobody approved it in time"
                    : "only " + out.yes() + " of " + out.quorum() + " approved it in time";
        }
        return "withdrawn: " + ((ApprovalOutcome.Withdrawn) of).why();
    }

    private static String opening(ApprovalOutcome.Open open) {
        return open.opens()
                .map(when -> ", waits for the release window, which opens at " + when)
                .orElse(", and the release window never opens again");
    }
}
