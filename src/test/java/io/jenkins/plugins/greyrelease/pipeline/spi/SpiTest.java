package io.jenkins.plugins.greyrelease.pipeline.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpiTest {

    @Test
    void innerScopesOverrideOuterOnesWithoutExpansion() {
        StepScope scope =
                StepScope.TOP.with(Map.of("A", "1", "PATH+X", "/x")).with(Map.of("A", "${A}2", "B", "$A-$NONE"));

        assertThat(scope.environment(Map.of("PATH", "/bin")))
                .containsEntry("A", "${A}2")
                .containsEntry("PATH", "/x:/bin")
                .containsEntry("B", "$A-$NONE");
    }

    @Test
    void keepsFileNamesInsideTheWorkspace() {
        assertThat(Workspace.resolve("a", "../../../etc/passwd")).isEqualTo("etc/passwd");
        assertThat(Workspace.resolve("a/b", "../c.txt")).isEqualTo("a/c.txt");
        assertThat(Workspace.resolve("a", "/c.txt")).isEqualTo("c.txt");
        assertThat(Workspace.resolve("", "x\\y")).isEqualTo("x/y");
    }

    @Test
    void locatesAbsolutePathsInTheWorkspaceOfARehearsal() {
        Workspace files = Workspace.inMemory();

        assertThat(files.locate("a", files.root())).isEmpty();
        assertThat(files.locate("a", files.root() + "/b/c.txt")).isEqualTo("b/c.txt");
        assertThat(files.locate("a", files.root() + "/../../etc/passwd")).isEqualTo("etc/passwd");
        assertThat(files.locate("a", files.root() + "2/c.txt")).isEqualTo("workspace2/c.txt");
        assertThat(files.locate("a", "workspace/c.txt")).isEqualTo("a/workspace/c.txt");
    }

    @Test
    void hidesDeletedFilesAndFindsDirectories(@org.junit.jupiter.api.io.TempDir Path directory) {
        Workspace files = Workspace.over(directory);
        files.write("a/b.txt", "x");

        assertThat(files.exists("a")).isTrue();
        files.delete("a");
        assertThat(files.exists("a")).isFalse();
        assertThat(files.read("a/b.txt")).isEmpty();
    }

    @Test
    void blockIsAssumedOnlyWithoutRealOrAnsweredSteps() {
        AssumptionTally flow = AssumptionTally.NONE.plus(Evidence.FLOW);

        assertThat(flow.assumedOnly()).isFalse();
        assertThat(flow.plus(Evidence.ASSUMED).assumedOnly()).isTrue();
        assertThat(flow.plus(Evidence.ASSUMED).plus(Evidence.ANSWERED).assumedOnly())
                .isFalse();
        assertThat(flow.plus(Evidence.ASSUMED).plus(Evidence.REAL).assumedOnly())
                .isFalse();
    }

    @Test
    void worseReturnsTheWorseResult() {
        assertThat(BuildResult.UNSTABLE.worse(BuildResult.SUCCESS)).isEqualTo(BuildResult.UNSTABLE);
        assertThat(BuildResult.FAILURE.worse(BuildResult.ABORTED)).isEqualTo(BuildResult.ABORTED);
        assertThat(BuildResult.named("green")).isEmpty();
    }

    @Test
    void sortsErrorsByPosition() {
        UsageError all = UsageError.all(List.of(
                new UsageError(new Position("f", 3, 1), "second"), new UsageError(new Position("f", 2, 9), "first")));

        assertThat(all).hasMessage("f:2:9: first\nf:3:1: second");
        assertThat(all.position().line()).isEqualTo(2);
    }
}
