package io.jenkins.plugins.greyrelease.step.approval;

import io.jenkins.plugins.greyrelease.approval.ApprovalRules;
import io.jenkins.plugins.greyrelease.approval.ApprovalWindow;
import io.jenkins.plugins.greyrelease.approval.Approver;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.gate.JiraChangeArgs;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments of {@code manualApproval}.
 *
 * @param message the question
 * @param comment whether a vote has a comment
 * @param timeout how long to wait, or empty to wait forever
 * @param reminders the interval between reminders, or empty for none
 * @param ticket a ticket whose status changes also count as votes, and which receives the question and the result as
 *     comments
 */
public record ManualApprovalArgs(
        String message,
        ApprovalRules rules,
        Comment comment,
        Optional<Duration> timeout,
        OnTimeout onTimeout,
        Optional<Duration> reminders,
        Optional<TicketVotes> ticket) {
    static final Parameter<String> MESSAGE =
            Parameter.text("message", "Question").required().help("What is asked.");
    static final Parameter<List<String>> APPROVERS = Parameter.texts("approvers", "Approvers")
            .ifAbsent("everybody with the permission Grey Release/Approve on the job")
            .help("Users or groups whose votes count: 'group:shop-leads' is a group, 'user:alice' a user, a plain"
                    + " name either. Administrators are none unless they are named.")
            .checkLast(
                    all -> all.stream()
                            .noneMatch(each -> new Approver(each).name().isEmpty()),
                    "must have a name after 'user:' or 'group:'");
    static final Parameter<Integer> QUORUM = Parameter.integer("quorum", "Number of approvals", 1, 100)
            .byDefault(1)
            .help("How many different people must say yes.");
    static final Parameter<Boolean> SEPARATE_DUTIES = Parameter.flag("separateDuties", "Separate duties")
            .help("Whether the yes of people who have to do with the change does not count: who started the run, and"
                    + " who wrote what is released, the Jenkinsfile too. Where an author is not known, one more"
                    + " person has to say yes.");
    static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout", "Timeout")
            .ifAbsent("none")
            .help("How long to wait for votes.")
            .checkLast(time -> !time.isZero(), "must be more than 0");
    static final Parameter<OnTimeout> ON_TIMEOUT = Parameter.choice("onTimeout", "On timeout", OnTimeout.class)
            .help("What comes of it if they are missing then: abort (as if somebody had stopped the run), or fail.");
    static final Parameter<Duration> REMINDERS = Parameter.duration("reminders", "Reminder interval")
            .ifAbsent("none")
            .help("How often the log says that votes are missing.")
            .checkLast(interval -> interval.toMinutes() >= 1, "must be a minute or more");
    static final Parameter<Comment> COMMENT = Parameter.choice("comment", "Comment", Comment.class)
            .help("Whether the question has a field for a comment. With one, Pipeline Graph View opens the question"
                    + " in a dialog. required: a yes without a comment does not count.");
    static final Parameter<Map<String, String>> DELEGATES = Parameter.texts("delegates", "Delegates")
            .ifAbsent("none")
            .help("Who votes for approvers who do not vote themselves: 'alice:bob' lets bob vote for alice.")
            .parsedBy(ManualApprovalArgs::delegates);
    static final Parameter<String> WINDOW = Parameter.text("window", "Release window")
            .ifAbsent("always")
            .help("When the run may go on, as a recurrence rule of RFC 5545, such as"
                    + " 'FREQ=WEEKLY;BYDAY=MO,TU,WE,TH;BYHOUR=9'. Votes may come earlier; they are counted again when"
                    + " it opens.");
    static final Parameter<Duration> WINDOW_LENGTH = Parameter.duration("windowLength", "Length of the window")
            .ifAbsent("none")
            .help("How long a window stays open.");
    static final Parameter<String> WINDOW_ZONE = Parameter.text("windowZone", "Time zone of the window")
            .byDefault("UTC")
            .help("Whose clock the rule means, such as 'Europe/Berlin'.");
    static final Parameter<String> ISSUE = Parameter.text("issue", "Change ticket")
            .ifAbsent("none")
            .help("Key of a change ticket in Jira. The question is written to it, and who changes its status votes.")
            .matching(JiraChangeArgs.KEY, "must be the key of a ticket, such as CHG-12");
    static final Parameter<List<String>> APPROVED = Parameter.texts("approved", "Statuses that mean yes")
            .byDefault("Approved")
            .help("Statuses of the ticket that mean yes.");
    static final Parameter<List<String>> DECLINED = Parameter.texts("declined", "Statuses that mean no")
            .byDefault(List.of("Rejected", "Declined"))
            .help("Statuses of the ticket that mean no.");

    public static final StepSpec SPEC = StepSpec.of("manualApproval", "wait for an approval")
            .help("Holds until enough of the right people say yes.")
            .parameters(
                    MESSAGE,
                    APPROVERS,
                    QUORUM,
                    SEPARATE_DUTIES,
                    TIMEOUT,
                    ON_TIMEOUT,
                    REMINDERS,
                    COMMENT,
                    DELEGATES,
                    WINDOW,
                    WINDOW_LENGTH,
                    WINDOW_ZONE,
                    ISSUE,
                    APPROVED,
                    DECLINED)
            .first(APPROVERS, QUORUM, TIMEOUT, COMMENT)
            .sole(MESSAGE);

    /** Whether a vote has a comment. */
    public enum Comment {
        /** The prompt has no comment field. */
        NONE,
        OPTIONAL,
        /** A yes without a comment does not count. */
        REQUIRED
    }

    /** The action to take when the approval times out. */
    public enum OnTimeout {
        /** Aborts as if a user had stopped the run, which triggers the release's {@code onAbort}. */
        ABORT,
        /** Fails the step, which triggers the release's {@code onFailure}. */
        FAIL
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static ManualApprovalArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        Comment comment = reader.get(COMMENT);
        ApprovalRules rules = new ApprovalRules(
                reader.get(APPROVERS),
                reader.get(QUORUM),
                reader.get(SEPARATE_DUTIES),
                reader.get(DELEGATES),
                comment == Comment.REQUIRED,
                window(reader));
        ManualApprovalArgs args = new ManualApprovalArgs(
                reader.get(MESSAGE),
                rules,
                comment,
                reader.find(TIMEOUT),
                reader.get(ON_TIMEOUT),
                reader.find(REMINDERS),
                ticket(reader));
        reader.end();
        return args;
    }

    private static Optional<TicketVotes> ticket(ArgumentReader reader) {
        Optional<String> issue = reader.find(ISSUE);
        if (issue.isEmpty()) {
            for (Parameter<?> parameter : List.of(APPROVED, DECLINED)) {
                if (reader.has(parameter)) {
                    reader.problem(parameter.name() + " is only for an 'issue'");
                }
            }
            return Optional.empty();
        }
        List<String> approved = reader.get(APPROVED);
        List<String> declined = reader.get(DECLINED);
        if (approved.stream().anyMatch(yes -> declined.stream().anyMatch(yes::equalsIgnoreCase))) {
            reader.bad(DECLINED, "must not have a status that is among 'approved'");
        }
        return Optional.of(new TicketVotes(issue.get(), approved, declined));
    }

    private static Map<String, String> delegates(Argument argument) {
        Map<String, String> delegates = new LinkedHashMap<>();
        for (String each : argument.texts()) {
            String[] pair = each.split(":", -1);
            if (pair.length != 2 || pair[0].isBlank() || pair[1].isBlank()) {
                argument.bad("must be pairs such as 'alice:bob' (bob votes if alice does not)");
            } else if (delegates.putIfAbsent(pair[0].strip(), pair[1].strip()) != null) {
                argument.bad(pair[0].strip() + " has two of them");
            }
        }
        return delegates;
    }

    private static Optional<ApprovalWindow> window(ArgumentReader reader) {
        Optional<String> rule = reader.find(WINDOW);
        Optional<Duration> length = reader.find(WINDOW_LENGTH);
        String zone = reader.get(WINDOW_ZONE);
        if (rule.isEmpty()) {
            for (Parameter<?> parameter : List.of(WINDOW_LENGTH, WINDOW_ZONE)) {
                if (reader.has(parameter)) {
                    reader.problem(parameter.name() + " is only for a 'window'");
                }
            }
            return Optional.empty();
        }
        if (length.isEmpty()) {
            if (!reader.has(WINDOW_LENGTH)) {
                reader.problem(WINDOW_LENGTH, "is missing; the 'window' needs a length, such as '8h'");
            }
            return Optional.empty();
        }
        try {
            return Optional.of(ApprovalWindow.of(rule.get(), length.get(), zone));
        } catch (IllegalArgumentException e) {
            reader.problem(WINDOW, e.getMessage());
            return Optional.empty();
        }
    }
}
