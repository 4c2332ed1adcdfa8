package io.jenkins.plugins.greyrelease.release.state;

import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command for a release that another process may drive: the value of {@link ReleaseLabels#ASKED} on one of its stable
 * Deployments. The driving process carries it out or refuses it, and removes the label once the cluster's other labels
 * show the result. If that process dies first, the label is still there, and the next one carries the command out.
 *
 * @param command the command
 * @param nonce tells two equal commands apart
 * @param by who gave it, as a label can hold it
 */
public record CommandLabel(Command command, String nonce, String by) {
    private static final Pattern FORM = Pattern.compile("([a-z-]+)\\.([a-z0-9]+)\\.(.+)");
    /** Label values have 63 characters; command and nonce come first. */
    private static final int LONGEST = 32;
    /** How the nonce begins of commands that leave clusters out. */
    private static final String WITHOUT = "less";

    public CommandLabel {
        by = PauseReason.slug(by, LONGEST);
    }

    /** Whether a label that is left in a cluster where this release has ended was meant for this release. */
    public static boolean isFor(String release, String label) {
        return read(label)
                .filter(order -> order.nonce().replaceFirst("^" + WITHOUT, "").startsWith(release))
                .isPresent();
    }

    /** Whether the driving process has to read first which clusters are left out, see {@link ExcludedCluster}. */
    public static boolean leavesOut(String label) {
        return read(label).filter(order -> order.nonce().startsWith(WITHOUT)).isPresent();
    }

    /** The same command, marked as one that leaves clusters out. Earlier versions of this program ignore the mark. */
    public CommandLabel leavingOut() {
        return new CommandLabel(command, WITHOUT + nonce, by);
    }

    /** The reason of a rollback that was caused by an abort or a rollback command. */
    public static Message rollbackReason(Command command, String by) {
        return command == Command.ABORT
                ? Message.of("release.stopped-by", "stopped by {0}", Message.actor(by))
                : Message.of("release.rolled-back-by", "rolled back by {0}", Message.actor(by));
    }

    /** The label's value: {@code roll-back-now.x7f2k.alice}. */
    public String label() {
        return word(command) + "." + nonce + "." + (by.isEmpty() ? "somebody" : by);
    }

    /** Reads the label; empty if this version does not know the command. */
    public static Optional<CommandLabel> read(String label) {
        Matcher matcher = FORM.matcher(label);
        return matcher.matches()
                ? Arrays.stream(Command.values())
                        .filter(command -> word(command).equals(matcher.group(1)))
                        .findFirst()
                        .map(command -> new CommandLabel(command, matcher.group(2), matcher.group(3)))
                : Optional.empty();
    }

    /** The command as a label spells it, such as {@code roll-back-now}. */
    public static String word(Command command) {
        return command.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
