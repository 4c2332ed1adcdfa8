package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.ProgramRun;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RunProgramsTest {
    private static final Programs.Exit SUCCESS = new Programs.Exit(OptionalInt.of(0), "", "");
    private static final Programs.Call CALL =
            new Programs.Call(List.of("helm"), false, Map.of(), Map.of(), Duration.ofMinutes(5), () -> true);
    private static final Programs OFFLINE = call -> CompletableFuture.failedFuture(new IOException("offline"));
    private static final Programs ONLINE = afterStart(CompletableFuture.completedFuture(SUCCESS));

    private final VirtualTime time = new VirtualTime();
    private Programs agent = OFFLINE;
    private final RunPrograms programs = new RunPrograms(call -> agent.run(call), time);

    private static Programs afterStart(CompletableFuture<Programs.Exit> result) {
        return call -> {
            assertThat(call.isWanted().getAsBoolean()).isTrue();
            return result;
        };
    }

    private Programs.Exit run() {
        CompletableFuture<Programs.Exit> result = programs.run(CALL);
        assertThat(time.runUntil(result::isDone, Duration.ofHours(1))).isTrue();
        return result.join();
    }

    private void assertNotStarted(int calls, String message) {
        for (int i = 0; i < calls; i++) {
            assertThatThrownBy(this::run)
                    .hasMessageContaining(message)
                    .matches(failure -> !DeployException.mayStillRun(failure));
        }
    }

    @Test
    void callsShareOneWaitForEachOutage() {
        assertNotStarted(20, "not available within 30 s (offline)");
        assertThat(time.elapsed()).isEqualTo(Programs.START_TIMEOUT);

        agent = ONLINE;
        assertThat(run()).isEqualTo(SUCCESS);

        agent = OFFLINE;
        time.after(Duration.ofSeconds(20), () -> agent = ONLINE);
        assertThat(run()).isEqualTo(SUCCESS);
    }

    @Test
    void callThatGaveUpNeverStarts() {
        List<Programs.Call> stuck = new ArrayList<>();
        agent = call -> {
            stuck.add(call);
            return new CompletableFuture<>();
        };

        assertNotStarted(20, "not available");

        assertThat(time.elapsed()).isEqualTo(Programs.START_TIMEOUT);
        assertThat(stuck).singleElement().matches(call -> !call.isWanted().getAsBoolean());
    }

    @Test
    void endedRunFailsAtOnce() {
        RunAttachment run = new RunAttachment();
        run.orphan("deleted");
        agent = run::runProgram;

        assertNotStarted(1, "the run has ended");
        assertThat(time.elapsed()).isZero();
    }

    @Test
    void startedProgramIsLostInsteadOfRepeated() {
        agent = afterStart(OFFLINE.run(CALL));

        assertThatThrownBy(this::run).matches(DeployException::mayStillRun);
        assertThat(time.elapsed()).isZero();
    }

    @Test
    void hangingAgentIsLostAfterTheTimeout() {
        agent = afterStart(new CompletableFuture<>());

        assertThatThrownBy(this::run).matches(DeployException::mayStillRun);
        assertThat(time.elapsed()).isEqualTo(CALL.timeout().plus(ProgramRun.KILL_TIME));
    }
}
