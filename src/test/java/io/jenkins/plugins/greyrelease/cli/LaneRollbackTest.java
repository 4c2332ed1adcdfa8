package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code rollback} undoes a finished release group with the traffic lane of that group. */
class LaneRollbackTest {

    @TempDir
    private Path dir;

    /** Releases a group, runs the given steps, and returns the log of the group's rollback. */
    private String rollbackLog(String traffic, String between) throws IOException {
        Shell shell = new Shell(dir);
        String pipeline = """
                def id
                releaseGroup(name: 'checkout', namespace: 'shop', clusters: ['a'], batches: [1, 'rest'], %s
                    stages: [[[app: 'web', image: 'web:2'], [app: 'stock', image: 'stock:2']]]) { id = env.GREY_RELEASE }
                %s
                rollback(namespace: 'shop', clusters: ['a'], release: id)
                """.formatted(traffic, between);
        shell.rehearse(shell.file("Jenkinsfile", pipeline));
        assertThat(shell.out()).as(shell.err()).contains("Finished: SUCCESS").doesNotContain("Invariant violated");
        return shell.out().substring(shell.out().lastIndexOf("of group checkout: web, stock"));
    }

    @Test
    void theEntryMarksAllRequestsBeforeTheOthersSwitch() throws IOException {
        assertThat(rollbackLog("traffic: [weights: [10, 50]],", ""))
                .contains("get the header X-Grey-Lane: checkout", "only requests with the header X-Grey-Lane: checkout")
                .containsSubsequence(
                        "routing 0 % of the traffic of HTTPRoute/web",
                        "routing 0 % of the traffic of HTTPRoute/stock",
                        "routing 100 % of the traffic of HTTPRoute/web",
                        "routing 100 % of the traffic of HTTPRoute/stock");
    }

    @Test
    void aLaterReleaseThatWasRolledBackDoesNotHideTheLane() throws IOException {
        String failed = "try { canaryBatch(app: 'stock', namespace: 'shop', clusters: ['a'], image: 'stock:3',"
                + " batches: [1, 'rest']) { error 'bad' } } catch (e) { echo 'rolled back' }";

        assertThat(rollbackLog("traffic: 'pods',", failed)).contains("only requests with the header X-Grey-Lane");
    }

    @Test
    void aGroupWithoutALaneNeedsNoRoutes() throws IOException {
        assertThat(rollbackLog("", "")).doesNotContain("X-Grey-Lane", "HTTPRoute");
    }
}
