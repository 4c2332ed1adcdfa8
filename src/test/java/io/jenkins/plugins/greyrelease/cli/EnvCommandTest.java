package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvCommandTest {
    @TempDir
    Path directory;

    @Test
    void listsAndDeletesAnEnvironment() throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        String name = clusters.expiredEnvironment();

        assertThat(clusters.grey(ExitCodes.OK, "env list")).contains("west", name, "from shop", "kept", "shop/ci#7");
        assertThat(clusters.json("env list -o json")
                        .at("/environments/0/branch")
                        .asText())
                .isEqualTo("main");
        assertThat(clusters.grey(ExitCodes.OK, "env list -n pay")).contains("no test environments found");
        assertThat(clusters.grey(ExitCodes.OK, "env delete --expired -n pay"))
                .contains("no test environment has expired");
        assertThat(clusters.fleet.writes()).isEmpty();

        assertThat(clusters.grey(ExitCodes.OK, "env delete " + name)).contains("deleted " + name + " in west");
        assertThat(clusters.fleet.writes()).containsExactly("delete Namespace");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            env delete shop                      | no selected cluster has a test environment named 'shop'
            env delete                           | either the name of an environment or --expired
            env delete env-main --expired        | either the name of an environment or --expired
            env delete --expired --clusters east | no selected cluster allows test environments
            """)
    void deletesNothingElse(String line, String message) throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        clusters.expiredEnvironment();

        assertThat(clusters.grey(ExitCodes.BAD_INPUT, line)).contains(message);
        assertThat(clusters.fleet.writes()).isEmpty();
    }
}
