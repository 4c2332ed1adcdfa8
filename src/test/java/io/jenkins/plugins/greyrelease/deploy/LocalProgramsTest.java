package io.jenkins.plugins.greyrelease.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class LocalProgramsTest {
    private static final Duration LONG = Duration.ofMinutes(TestTimeout.MINUTES);

    /** Ignores SIGTERM, and prints the IDs of a child, of an orphan and of the shell. */
    private static final String STUBBORN =
            "trap '' TERM; $(command -v setsid) sleep 3600 & echo $!; (sleep 3600 & echo $!); echo $$;";

    private final List<String> log = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;

    private Programs.Exit run(Programs.Call call) {
        return new LocalPrograms(dir, Map.of("STEP", "step"), log::add)
                .run(call)
                .join();
    }

    private Programs.Exit script(String text, Duration timeout) {
        return run(new Programs.Call(List.of(text), true, Map.of("CALL", "a$b"), Map.of(), timeout, () -> true));
    }

    private Programs.Exit program(String... command) {
        return run(new Programs.Call(List.of(command), false, Map.of(), Map.of("a/b", "text"), LONG, () -> true));
    }

    private void awaitLoggedProcesses() {
        assertThat(log).isNotEmpty().allSatisfy(line -> assertThat(
                        program("sh", "-c", "while ps -o stat= -p $0 | grep -qv Z; do sleep 1; done", line.substring(2))
                                .code())
                .hasValue(0));
    }

    @Test
    void scriptLogsItsOutputAndStopsAtTheFirstFailure() {
        Programs.Exit exit =
                script("cat; touch here; echo \"$STEP <$CALL\"; printf 'no newline' >&2; (exit 124); echo more", LONG);

        assertThat(exit).isEqualTo(new Programs.Exit(OptionalInt.of(124), "", ""));
        assertThat(log).containsExactly("| step <a$b", "| no newline");
        assertThat(dir.resolve("here")).exists();
    }

    @Test
    void programGetsItsArgumentsUnchangedAndLogsNothing() {
        String argument = "it's \"$HOME\" `id` \\ {files} 灰\n<";

        assertThat(program("sh", "-c", "printf %s \"$0\"; echo warning >&2", argument))
                .isEqualTo(new Programs.Exit(OptionalInt.of(0), argument, "warning\n"));
        assertThat(log).isEmpty();
    }

    @Test
    void temporaryFilesAreDeleted() {
        Programs.Exit exit = program("sh", "-c", "cat \"$0/a/b\"; printf %s \"$0\" >&2", Programs.FILES);

        assertThat(exit.output()).isEqualTo("text");
        assertThat(Path.of(exit.errors()).getParent()).doesNotExist();
    }

    @Test
    void missingProgramIsReported() {
        assertThat(program("grey-no-such-program").code()).hasValue(Programs.NOT_INSTALLED);
    }

    @Test
    void oversizedOutputIsRejected() {
        assertThatThrownBy(() -> program("head", "-c", "68000000", "/dev/zero"))
                .hasMessageContaining("limit of 64 MiB");
    }

    @Test
    void unwantedCallDoesNotStart() {
        assertThatThrownBy(
                        () -> run(new Programs.Call(List.of("echo ran"), true, Map.of(), Map.of(), LONG, () -> false)))
                .hasMessageContaining("was not started")
                .matches(failure -> !DeployException.mayStillRun(failure));
        assertThat(log).isEmpty();
    }

    @Test
    void launchAfterTheDeadlineRunsNothing() {
        BooleanSupplier slow = () -> program("sleep", "2").code().isPresent();

        assertThat(run(new Programs.Call(List.of("echo ran"), true, Map.of(), Map.of(), Duration.ZERO, slow))
                        .code())
                .isEmpty();
        assertThat(log).isEmpty();
    }

    @Test
    void timeoutKillsAllDescendants() {
        assertThat(script(STUBBORN + "wait", Duration.ofSeconds(3)).code()).isEmpty();
        awaitLoggedProcesses();
    }

    @Test
    void timeoutAppliesAfterTheSupervisorHasDied() {
        assertThatThrownBy(() -> script(STUBBORN + "sleep 1; kill -KILL $PPID; wait", Duration.ofSeconds(4)))
                .matches(DeployException::mayStillRun);
        awaitLoggedProcesses();
    }

    @Test
    void backgroundProcessesEndWithTheScript() {
        assertThat(script("sleep 3600 & echo $!", LONG).code()).hasValue(0);
        awaitLoggedProcesses();
    }
}
