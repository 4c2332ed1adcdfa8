package io.jenkins.plugins.greyrelease.jenkins.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Parameter;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.catalog.StepForms;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * The help of each step and parameter says what its {@code StepSpec} says, and a step has a field for each of them and
 * no others. {@code -Dhelp.write=true} writes the files.
 */
class HelpTest {
    private static final Path RESOURCES = Path.of("src/main/resources/io/jenkins/plugins/greyrelease/jenkins/step");

    /** The class of each step in the catalogue: {@code pdbGuard} is {@code PdbGuardStep}. */
    static Stream<Class<? extends GreyStep>> steps() throws ClassNotFoundException {
        List<Class<? extends GreyStep>> steps = new ArrayList<>();
        for (StepSpec spec : StepCatalog.all()) {
            steps.add(Class.forName(GreyStep.class.getPackageName() + "." + capital(spec.name()) + "Step")
                    .asSubclass(GreyStep.class));
        }
        return steps.stream();
    }

    private static String capital(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void everyParameterHasItsHelp(Class<? extends GreyStep> type) throws Exception {
        StepSpec spec = spec(type);
        Map<String, String> wanted = new LinkedHashMap<>();
        wanted.put("help.html", page(spec.help()));
        for (Parameter parameter : spec.parameters()) {
            wanted.put("help-" + parameter.name() + ".html", page(StepForms.help(parameter)));
        }
        Path directory = RESOURCES.resolve(type.getSimpleName());
        if (Boolean.getBoolean("help.write")) {
            Files.createDirectories(directory);
            for (Map.Entry<String, String> file : wanted.entrySet()) {
                Files.writeString(directory.resolve(file.getKey()), file.getValue());
            }
        }
        assertThat(files(directory)).isEqualTo(wanted);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void everyParameterCanBeSetAndRead(Class<? extends GreyStep> type) throws Exception {
        for (String name : spec(type).names()) {
            boolean sole = spec(type).sole().equals(Optional.of(name));
            GreyStep step = fresh(type, sole ? "value" : null);
            if (!sole) {
                type.getMethod("set" + capital(name), Object.class).invoke(step, "value");
            }
            assertThat(type.getMethod("get" + capital(name)).invoke(step)).isEqualTo("value");
            assertThat(step.arguments()).containsExactly(Map.entry(name, "value"));
        }
    }

    @ParameterizedTest
    @MethodSource("steps")
    void nothingElseCanBeSet(Class<? extends GreyStep> type) throws Exception {
        StepSpec spec = spec(type);
        List<String> setters = spec.names().stream()
                .filter(name -> spec.hasOptionalSole() || !spec.sole().equals(Optional.of(name)))
                .map(name -> "set" + capital(name))
                .toList();
        assertThat(type.getMethods())
                .filteredOn(method -> method.isAnnotationPresent(DataBoundSetter.class))
                .extracting(Method::getName)
                .containsExactlyInAnyOrderElementsOf(setters);
    }

    private static StepSpec spec(Class<? extends GreyStep> type) throws Exception {
        return fresh(type, null).spec();
    }

    private static GreyStep fresh(Class<? extends GreyStep> type, Object sole) throws Exception {
        return type.getConstructors()[0].getParameterCount() == 1
                ? type.getConstructor(Object.class).newInstance(sole)
                : type.getConstructor().newInstance();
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
