package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UndoCommandTest {
    private static final String RUN = "run shop/cart" + TwoClusters.RELEASE;

    private TwoClusters clusters;

    @BeforeEach
    void createClusters(@TempDir Path directory) throws IOException {
        clusters = new TwoClusters(directory);
    }

    private void assertTag(String app, String cluster, String tag) throws Exception {
        assertThat(clusters.json("versions " + app + " -o json --clusters " + cluster)
                        .at("/apps/0/versions/0/images/0")
                        .asText())
                .contains(app + ":" + tag);
    }

    private void assertRejected(int code, String line, String message) throws Exception {
        List<String> before = clusters.fleet.writes();
        assertThat(clusters.grey(code, line)).contains(message);
        assertThat(clusters.fleet.writes()).isEqualTo(before);
    }

    @Test
    void undoesTheLastReleaseOnlyOnce() throws Exception {
        clusters.grey(ExitCodes.OK, RUN);
        clusters.grey(ExitCodes.OK, RUN.replace("cart:2", "cart:3"));

        assertThat(clusters.json("undo cart -n shop -o json").path("outcome").asText())
                .isEqualTo("released");

        assertTag("shop/cart", "east", "2");
        assertTag("shop/cart", "west", "2");
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart", "was itself a rollback");
        clusters.grey(ExitCodes.OK, "undo shop/cart --to reg.example/shop/cart:1");
        assertTag("shop/cart", "east", "1");
    }

    @Test
    void changesOnlyTheClustersOfThatRelease() throws Exception {
        clusters.grey(ExitCodes.OK, RUN);
        clusters.grey(ExitCodes.OK, RUN.replace("cart:2", "cart:3") + " --clusters west");

        clusters.grey(ExitCodes.OK, "undo shop/cart");

        assertTag("shop/cart", "east", "2");
        assertTag("shop/cart", "west", "2");
    }

    @Test
    void doesNotGoBackFurtherAfterAReleaseWasRolledBack() throws Exception {
        clusters.grey(ExitCodes.OK, RUN.replace("cart:2", "cart:3"));
        clusters.interruptRelease();
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart", "has not finished");
        clusters.grey(ExitCodes.OK, "rollback shop/cart");

        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart", "nothing to roll back");
        assertTag("shop/cart", "east", "3");
    }

    @Test
    void undoesAllMembersOfAGroup() throws Exception {
        clusters.shell.file("Jenkinsfile", """
                releaseGroup(name: 'checkout', namespace: 'shop', batches: ['rest'], stages: [
                    [[app: 'tax', image: 'reg.example/shop/tax:2']], [[app: 'cart', image: 'reg.example/shop/cart:2']]]) { }
                """);
        clusters.grey(ExitCodes.OK, "run DIR/Jenkinsfile");
        List<String> before = clusters.fleet.writes();
        assertThat(clusters.grey(ExitCodes.OK, "undo shop/cart --dry-run"))
                .contains("would roll back", "group checkout");
        assertThat(clusters.fleet.writes()).isEqualTo(before);

        clusters.grey(ExitCodes.OK, "undo shop/cart");

        assertTag("shop/cart", "east", "1");
        assertTag("shop/tax", "east", "1");
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/tax", "was itself a rollback");
    }

    @Test
    void doesNotGuessBetweenReleasesOfDifferentClusters() throws Exception {
        String east =
                clusters.json(RUN + " --clusters east -o json").path("release").asText();
        clusters.grey(ExitCodes.OK, RUN + " --clusters west");
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart", "different last releases");

        clusters.grey(ExitCodes.OK, "undo shop/cart --release " + east);

        assertTag("shop/cart", "east", "1");
        assertTag("shop/cart", "west", "2");
    }

    @Test
    void anUnreachableClusterMustBeExcluded() throws Exception {
        clusters.grey(ExitCodes.OK, RUN);
        clusters.fleet.cluster("west").port().down();
        assertRejected(ExitCodes.OPEN, "undo shop/cart", "add --without west");

        assertThat(clusters.grey("undo shop/cart --without west").output()).contains("east: restored");

        assertTag("shop/cart", "east", "1");
    }

    @Test
    void rejectsUnusableInput() throws Exception {
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart", "no selected cluster has a record");
        clusters.grey(ExitCodes.OK, RUN);
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/crat", "Did you mean shop/cart?");
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart --release=", "the value is empty");
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart --release abcde --to 1", "cannot be combined with --to");
        clusters.shell.file("fleet.yaml", clusters.shell.read("fleet.yaml") + "confirm: true\n");
        assertRejected(ExitCodes.BAD_INPUT, "undo shop/cart", "Add --begin");
    }
}
