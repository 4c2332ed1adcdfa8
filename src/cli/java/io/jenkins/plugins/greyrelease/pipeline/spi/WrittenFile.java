package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Optional;

/**
 * An input file of a step. An earlier shell command might have written this file. A rehearsal does not run shell
 * commands, so it must report what it assumes about the file's content.
 */
public final class WrittenFile {
    /** The value of {@link Assumption#step} for an assumption about a file's content. */
    public static final String ASSUMPTION = "written file";

    private static final int MAX_COMMAND_LENGTH = 60;

    private final StepContext context;
    private final String name;
    private final String path;
    private final Optional<String> writer;

    /** @param name relative to the step's directory */
    public WrittenFile(StepContext context, String name) {
        this.context = context;
        this.name = name;
        this.path = context.path(name);
        this.writer = CommandFiles.of(context).writerOf(path);
    }

    /**
     * Returns the file content that is configured in rehearsal.yaml, or else the content from the workspace. Returns
     * empty if neither exists.
     */
    public Optional<String> read() {
        Optional<String> text = context.build().workspace().read(path);
        Optional<StepAnswer> answer = answer(text.isPresent());
        if (answer.isPresent()) {
            assume("The file content is taken from " + answer.get().source());
            return Optional.of(answer.get().output());
        }
        if (text.isPresent()) {
            assumeUnchanged();
        }
        return text;
    }

    /**
     * Returns the content that rehearsal.yaml configures for the file. If the matching entry has no {@code step} key,
     * it applies only when the file is missing, because the entry might be meant for a shell command that mentions the
     * file.
     */
    private Optional<StepAnswer> answer(boolean exists) {
        StepAnswer answer = context.answers().find("readFile", name);
        boolean specific = !answer.equals(context.answers().find(ASSUMPTION, name));
        boolean applies = exists ? specific && writer.isPresent() : specific || writer.isPresent();
        return Optional.of(answer)
                .filter(given -> applies && !given.assumed() && !given.output().isBlank());
    }

    /**
     * Reports the assumption that this file or directory is unchanged. The assumption is reported only if the rehearsal
     * skipped a shell command that might have changed the content.
     */
    public void assumeUnchanged() {
        if (writer.isPresent()) {
            assume("The file is used unchanged");
        }
    }

    /** Whether a command line names the file as a possible output. */
    public boolean hasWriter() {
        return writer.isPresent();
    }

    /**
     * Whether the content is unknown. This is the case if all of the following hold: the file is missing, a skipped
     * command might have created it, and no content is configured.
     */
    public boolean isUnknown() {
        return CommandFiles.of(context).anyCommand()
                && !context.build().workspace().exists(path)
                && answer(false).isEmpty();
    }

    /**
     * Reports that a skipped command might have written the file. The {@code consequence} describes how the rehearsal
     * continues.
     */
    public void assume(String consequence) {
        String command = writer.map(line ->
                        "'" + (line.length() > MAX_COMMAND_LENGTH ? line.substring(0, MAX_COMMAND_LENGTH) + "…" : line)
                                + "'")
                .orElse("a command");
        String text = "'" + name + "' might be created or changed by " + command + ", which a rehearsal does not run. "
                + consequence;
        context.log("assumed: " + text);
        context.assumption(ASSUMPTION, text);
    }
}
