package io.jenkins.plugins.greyrelease.jenkins.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Parameter;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.catalog.StepForms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The help of each step and parameter says what its {@code StepSpec} says. {@code -Dhelp.write=true} writes the files.
 */
class HelpTest {
    private static final Path RESOURCES = Path.of("src/main/resources/io/jenkins/plugins/greyrelease/jenkins/step");

    static Stream<String> steps() {
        return StepCatalog.all().stream().map(StepSpec::name);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void everyParameterHasItsHelp(String step) throws Exception {
        StepSpec spec = StepCatalog.named(step).orElseThrow();
        Map<String, String> wanted = new LinkedHashMap<>();
        wanted.put("help.html", page(spec.help()));
        for (Parameter parameter : spec.parameters()) {
            wanted.put("help-" + parameter.name() + ".html", page(StepForms.help(parameter)));
        }
        Path directory = RESOURCES.resolve(new JenkinsBinding(spec).type().getSimpleName());
        if (Boolean.getBoolean("help.write")) {
            Files.createDirectories(directory);
            for (Map.Entry<String, String> file : wanted.entrySet()) {
                Files.writeString(directory.resolve(file.getKey()), file.getValue());
            }
        }
        assertThat(files(directory)).isEqualTo(wanted);
    }

    private static String page(String text) {
        return "<div>" + text.replace("&", "&amp;").replace("<", "&lt;") + "</div>\n";
    }

    private static Map<String, String> files(Path directory) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        if (Files.exists(directory)) {
            try (Stream<Path> all = Files.list(directory)) {
                for (Path file : all.filter(f -> f.toString().endsWith(".html")).toList()) {
                    files.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }
        return files;
    }
}
