package io.jenkins.plugins.greyrelease.jenkins.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What people read in Jenkins has a translation. {@code PageTextsTest} looks at whole pages. */
class ChineseTest {
    private static final Path RESOURCES = Path.of("src/main/resources/io/jenkins/plugins/greyrelease/jenkins");
    private static final Pattern KEY = Pattern.compile("\\$\\{%([^}]*)}");

    private final Set<String> missing = new TreeSet<>();
    private final Language chinese = new Language(Language.catalog("zh_CN"), missing::add);

    @Test
    void everyStepHasAChineseForm() {
        for (StepSpec spec : StepCatalog.all()) {
            chinese.say(spec.title());
            chinese.of(spec.help());
            for (Parameter<?> parameter : spec.parameters()) {
                chinese.say(parameter.label());
                chinese.of(parameter.helpWithDefault());
                if (parameter.otherwise().contains(" ")) {
                    chinese.of(parameter.otherwise());
                }
            }
        }
        assertThat(missing).as("add them to zh_CN.yaml").isEmpty();
    }

    @Test
    void everyFormOfOursHasChineseWords() throws IOException {
        for (Path form : files(".jelly")) {
            Properties words = new Properties();
            Path file = Path.of(form.toString().replace(".jelly", "_zh_CN.properties"));
            if (Files.exists(file)) {
                try (Reader reader = Files.newBufferedReader(file)) {
                    words.load(reader);
                }
            }
            List<String> keys = KEY.matcher(Files.readString(form))
                    .results()
                    .map((MatchResult found) -> found.group(1))
                    .toList();
            assertThat(words.stringPropertyNames()).as(file.toString()).containsAll(keys);
        }
    }

    @Test
    void everyHelpPageIsThereInChinese() throws IOException {
        List<Path> english = new ArrayList<>(files(".html"));
        // the help of steps comes from zh_CN.yaml
        english.removeIf(page -> page.toString().contains("_zh_CN") || page.startsWith(RESOURCES.resolve("step")));

        assertThat(english).isNotEmpty().allSatisfy(page -> assertThat(
                        Path.of(page.toString().replace(".html", "_zh_CN.html")))
                .exists());
    }

    @Test
    void aTextIsFoundByItsPlacesAndKeepsWhatIsInThem() {
        assertThat(chinese.of("rejected by eve: wrong day")).isEqualTo("被 eve 拒绝：wrong day");
        assertThat(chinese.of("  under way: batch 1: canary to 1 of 10 pods\nnobody knows this"))
                .isEqualTo("  进行中：第 1 批：金丝雀扩到 1/10 个 Pod\nnobody knows this");
        assertThat(missing).containsExactly("nobody knows this");
    }

    private static List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(RESOURCES)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
