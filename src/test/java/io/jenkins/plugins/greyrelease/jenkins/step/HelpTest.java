package io.jenkins.plugins.greyrelease.jenkins.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelpTest {
    @TempDir
    static Path classes;

    @BeforeAll
    static void generate() throws IOException {
        HelpFiles.main(classes.toString());
    }

    @Test
    void helpIsWrittenWhereJenkinsLooksForIt() throws Exception {
        for (StepSpec spec : StepCatalog.all()) {
            Path directory = directory(new JenkinsBinding(spec).type());

            assertThat(directory.resolve("help.html")).isNotEmptyFile();
            assertThat(spec.names()).allSatisfy(name -> assertThat(directory.resolve("help-" + name + ".html"))
                    .isNotEmptyFile());
        }
    }

    @Test
    void helpStatesTheDefaultOrThatTheParameterIsRequired() {
        Path directory = directory(CanaryBatchStep.class);

        assertThat(directory.resolve("help-progressDeadline.html"))
                .hasContent("<div>Maximum time to wait for new pods to become ready. Default: 10m.</div>");
        assertThat(directory.resolve("help-app.html"))
                .hasContent(
                        "<div>Name of the Deployment. For other kinds, write statefulset/NAME or daemonset/NAME. Required, unless the job defines a default.</div>");
    }

    private static Path directory(Class<?> step) {
        return classes.resolve(step.getName().replace('.', '/'));
    }
}
