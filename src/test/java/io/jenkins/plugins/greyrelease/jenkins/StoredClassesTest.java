package io.jenkins.plugins.greyrelease.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Running pipelines and stored configuration refer to the plugin's classes and fields by name, and are lost if one is
 * renamed. The {@code classes.txt} of each version lists the stored names.
 */
class StoredClassesTest {
    private static final Path STORED = Path.of("src/test/resources/stored");
    private static final String PACKAGE = "io.jenkins.plugins.greyrelease.";

    @ParameterizedTest
    @ValueSource(strings = {"classes.txt", "93587392/classes.txt"})
    void everyStoredClassAndFieldStillExists(String file) throws IOException {
        List<String> problems = new ArrayList<>();
        for (String line : Files.readAllLines(STORED.resolve(file))) {
            if (!line.startsWith("#")) {
                List<String> words = List.of(line.split(" "));
                problems.addAll(problems(words.get(0), words.subList(1, words.size())));
            }
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void missingClassOrFieldIsReportedWithARemedy() {
        assertThat(problems("jenkins.step.Gone", List.of()))
                .containsExactly(
                        "jenkins.step.Gone is gone or renamed, and running pipelines or configuration of earlier"
                                + " versions name it: keep the class under this name, at least with its fields and a readResolve()"
                                + " that returns what takes its place");
        assertThat(problems("jenkins.step.StepBlock", List.of("body:String", "old:String", "asked:CompletableFuture")))
                .hasSize(3)
                .allMatch(line -> line.startsWith("jenkins.step.StepBlock: the field "))
                .allMatch(line -> line.contains("readResolve()"));
    }

    private static List<String> problems(String name, List<String> fields) {
        Class<?> type;
        try {
            type = Class.forName(PACKAGE + name, false, StoredClassesTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return List.of(name + " is gone or renamed, and running pipelines or configuration of earlier versions name"
                    + " it: keep the class under this name, at least with its fields and a readResolve() that returns"
                    + " what takes its place");
        }
        return fields.stream()
                .filter(field -> Arrays.stream(type.getDeclaredFields()).noneMatch(each -> isStored(each, field)))
                .map(field ->
                        name + ": the field " + field + " is gone, renamed, transient or of another type, and what"
                                + " earlier versions stored in it would be lost: keep it, and let readResolve() carry its value"
                                + " over to what takes its place")
                .toList();
    }

    private static boolean isStored(Field field, String stored) {
        return (field.getName() + ":" + field.getType().getSimpleName()).equals(stored)
                && !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers());
    }
}
