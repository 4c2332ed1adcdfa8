package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;

import java.util.Locale;

/** The result of a history entry, by which the history is coloured and filtered. */
enum HistoryResult {
    RELEASED("tone-good"),
    PARTIAL("tone-warn"),
    ROLLED_BACK("tone-bad"),
    RESTORED("tone-batch"),
    PARTIALLY_RESTORED("tone-warn"),
    REJECTED("tone-bad"),
    UNFINISHED("tone-warn"),
    SUPERSEDED("tone-note"),
    IN_PROGRESS("tone-batch"),
    ENDED("tone-note"),
    OPERATION("tone-note");

    private final String tone;

    HistoryResult(String tone) {
        this.tone = tone;
    }

    static HistoryResult of(HistoryEntry entry) {
        if (!entry.isRelease()) {
            return OPERATION;
        }
        return entry.end()
                .map(end -> switch (end.outcome()) {
                    case "released" -> entry.isRollback() ? RESTORED : RELEASED;
                    case "partly" -> entry.isRollback() ? PARTIALLY_RESTORED : PARTIAL;
                    case "rolled-back" -> ROLLED_BACK;
                    case "superseded" -> SUPERSEDED;
                    case "refused" -> REJECTED;
                    case "open" -> UNFINISHED;
                    default -> ENDED;
                })
                .orElse(IN_PROGRESS);
    }

    /** The CSS class of the colour. */
    String tone() {
        return tone;
    }

    /** The value in the page's URL. */
    String value() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String label() {
        return switch (this) {
            case RELEASED -> say("page.outcome.released", "Released");
            case PARTIAL -> say("page.outcome.partly", "Partially released");
            case ROLLED_BACK -> say("page.outcome.rolled-back", "Rolled back");
            case RESTORED -> say("page.outcome.restored", "Rollback completed");
            case PARTIALLY_RESTORED -> say("page.outcome.partly-restored", "Rollback partially completed");
            case REJECTED -> say("page.outcome.refused", "Rejected");
            case UNFINISHED -> say("page.outcome.open", "Unfinished");
            case SUPERSEDED -> say("page.outcome.superseded", "Superseded");
            case IN_PROGRESS -> say("page.under-way-or-not-known", "In progress or unknown");
            case ENDED -> say("dashboard.outcome.ended", "Ended");
            case OPERATION -> say("dashboard.outcome.operation", "Other operation");
        };
    }
}
