package io.jenkins.plugins.greyrelease.jenkins.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.jenkins.approval.ApprovalsMarkup;
import io.jenkins.plugins.greyrelease.jenkins.config.StepTexts;
import io.jenkins.plugins.greyrelease.jenkins.page.RenderedReleases;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.picture.ReleaseTimeline;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.CheckMessages;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalSummary;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ArgumentKeys;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the texts shown in Jenkins have a Chinese translation. {@code PageTextsTest} covers whole pages. */
class ChineseTest {
    private static final Path RESOURCES = Path.of("src/main/resources/io/jenkins/plugins/greyrelease/jenkins");
    private static final Pattern KEY = Pattern.compile("\\$\\{%([^}]*)}");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d}");

    /**
     * Matches a call that has a message code and an English text. The text may be a concatenation of string literals.
     */
    private static final Pattern MESSAGE = Pattern.compile(
            "\\b(?:Message\\.of|say)\\(\\s*\"([\\w.-]+)\",\\s*\"((?:[^\"\\\\]++|\\\\.|\"\\s*\\+\\s*\")*+)\"");

    private final Map<String, String> catalog = Language.chineseCatalog();
    private final Map<String, String> sentences = Language.catalog("sentences");
    private final Set<String> missing = new TreeSet<>();
    private final Language chinese = new Language(catalog, sentences, missing::add);

    @Test
    void everyCodeHasATranslationAndEveryTranslationIsUsed() throws IOException {
        Set<String> used = new TreeSet<>(messagesInSource().keySet());
        used.addAll(stepTexts().keySet());
        used.addAll(sentences.values());
        used.addAll(List.of("step.required", "step.optional"));

        assertThat(used).as("codes without a translation in zh_CN.yaml").isSubsetOf(catalog.keySet());
        assertThat(catalog.keySet()).as("unused translations in zh_CN.yaml").isSubsetOf(used);
    }

    @Test
    void aCodeHasOneEnglishText() throws IOException {
        assertThat(messagesInSource())
                .allSatisfy((code, texts) -> assertThat(texts).as(code).hasSize(1));
        assertThat(stepTexts()).allSatisfy((code, texts) -> assertThat(texts)
                .as("%s: a step with another text needs its own key", code)
                .hasSize(1));
    }

    @Test
    void aTranslationUsesOnlyArgumentsThatTheMessageHas() throws IOException {
        messagesInSource().forEach((code, texts) -> PLACEHOLDER
                .matcher(catalog.getOrDefault(code, ""))
                .results()
                .forEach(used -> assertThat(texts.iterator().next()).as(code).contains(used.group())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"released", "rejected", "broken", "down", "PAUSE", "PROMOTE_NOW", "ROLL_BACK_NOW"})
    void pagesOfCurrentRunsDoNotNeedTheStoredSentences(String scenario) throws IOException {
        Rig rig = new Rig(1, "gd9-a", "gd9-b").app("cart", 4).settled();
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        rig.judge = batch -> verdict;
        if (scenario.equals("broken")) {
            rig.breakImage("gd9-b", "cart:v2");
        }
        Release release = rig.start(rig.specs("cart", Rig.pods(1), Rig.rest())
                .progressDeadline(Duration.ofMinutes(2))
                .build());
        Map<ReleaseStatus, List<Message>> seen = new LinkedHashMap<>();
        VoteSubject ballot = new VoteSubject("r1", "cart", "a1b2", "cart:v2", "1/2", "gd9-a");
        Consumer<BooleanSupplier> until = done -> rig.until(() -> {
            seen.put(release.picture(), ApprovalSummary.of(Optional.of(release), ballot, Optional.empty(), List.of()));
            return done.getAsBoolean();
        });
        until.accept(() -> !rig.checks.isEmpty());
        if (scenario.equals("down")) {
            rig.ports.get("gd9-a").down();
            until.accept(() -> rig.hasLogged("UNREACHABLE"));
            rig.ports.get("gd9-a").up();
        } else if (Character.isUpperCase(scenario.charAt(0))) {
            rig.clusters.keySet().forEach(cluster -> rig.invariants.permit(cluster, "cart", Integer.MAX_VALUE));
            until.accept(release.command(Command.valueOf(scenario), "alice")::isDone);
            release.command(Command.RESUME, "alice");
        }
        verdict.complete(scenario.equals("rejected") ? new Verdict.Rejected("500") : new Verdict.Passed());
        until.accept(release.result()::isDone);

        List<Mark> marks = release.soFar().stream()
                .flatMap(event -> Mark.of(event, Duration.ZERO).stream())
                .toList();
        StepOutcome end =
                new StepOutcome(StepOutcome.Status.FAILURE, rig.end(release).message(), Map.of(), false);
        PageReader byCode = ChineseReader.byCodeOnly(missing);
        PageReader withTable = ChineseReader.collecting(new ArrayList<>());
        for (ReleaseStatus status : seen.keySet()) {
            // Convert the timeline to JSON and back, as happens when a run stores it.
            ReleaseTimeline timeline = ManifestJson.MAPPER.readValue(
                    ManifestJson.MAPPER.writeValueAsString(new ReleaseTimeline(Instant.EPOCH, Map.of(), marks, status)),
                    ReleaseTimeline.class);
            List<Message> briefing = Message.load(Message.store(seen.get(status)), List.of());
            Optional<StepOutcome> outcome =
                    Optional.of(end).filter(any -> status.course() == ReleaseStatus.Phase.ENDED);
            Function<PageReader, String> pages = reader ->
                    RenderedReleases.of(timeline, outcome, reader) + new ApprovalsMarkup(reader).summary(briefing);
            assertThat(pages.apply(byCode)).isEqualTo(pages.apply(withTable));
            assertThat(byCode.language().of(timeline.picture().message())).containsPattern("\\p{IsHan}");
        }
        assertThat(seen).hasSizeGreaterThan(3);
    }

    @Test
    void aMessageIsFoundByItsCodeWhateverItsWording() {
        Message reason = Message.of("approval.comment-needed", "please write something");

        assertThat(chinese.of(Message.of("page.not-counted", "ignored because {0}", reason)))
                .isEqualTo("否：需要填写意见");
    }

    @Test
    void fixedReasonsOfVerdictsAreTranslated() {
        assertThat(chinese.of(CheckMessages.WITHHELD)).isEqualTo("错误详情见本次运行的日志");
        assertThat(chinese.of(CheckMessages.NO_CHECK.text())).isEqualTo("未定义检查");
    }

    /** Returns the English texts in the source code, by message code. */
    private static Map<String, Set<String>> messagesInSource() throws IOException {
        Map<String, Set<String>> found = new TreeMap<>();
        for (String root : List.of("src/main/java", "src/cli/java")) {
            for (Path file : files(Path.of(root), ".java")) {
                MESSAGE.matcher(Files.readString(file)).results().forEach(each -> found.computeIfAbsent(
                                each.group(1), code -> new TreeSet<>())
                        .add(each.group(2)
                                .replaceAll("(?<!\\\\)\"\\s*\\+\\s*\"", "")
                                .replace("\\\"", "\"")));
            }
        }
        return found;
    }

    /**
     * Returns the English texts of the steps, by message code. One-word defaults such as {@code 10m} need no
     * translation.
     */
    private Map<String, Set<String>> stepTexts() {
        Map<String, Set<String>> found = new TreeMap<>();
        for (StepSpec spec : StepCatalog.all()) {
            found.put("step." + spec.name() + ".title", Set.of(spec.title()));
            found.put("step." + spec.name() + ".help", Set.of(spec.help()));
        }
        for (StepSpec spec : Stream.concat(StepCatalog.all().stream(), ArgumentKeys.ALL.stream())
                .toList()) {
            StepTexts texts = new StepTexts(spec, chinese);
            for (Parameter<?> parameter : spec.parameters()) {
                Message otherwise = texts.message(parameter, "default", parameter.defaultDescription());
                boolean translated = otherwise.text().contains(" ")
                        || !otherwise.text().isEmpty() && chinese.translates(otherwise.code());
                Stream.of(
                                texts.message(parameter, "label", parameter.label()),
                                texts.message(parameter, "help", parameter.help()),
                                otherwise)
                        .limit(translated ? 3 : 2)
                        .forEach(each -> found.computeIfAbsent(each.code(), code -> new TreeSet<>())
                                .add(each.text()));
            }
        }
        return found;
    }

    @Test
    void everyJellyFormHasChineseTranslations() throws IOException {
        for (Path form : files(RESOURCES, ".jelly")) {
            Properties translations = new Properties();
            Path file = Path.of(form.toString().replace(".jelly", "_zh_CN.properties"));
            if (Files.exists(file)) {
                try (Reader reader = Files.newBufferedReader(file)) {
                    translations.load(reader);
                }
            }
            List<String> keys = KEY.matcher(Files.readString(form))
                    .results()
                    .map((MatchResult found) -> found.group(1))
                    .toList();
            assertThat(translations.stringPropertyNames()).as(file.toString()).containsAll(keys);
        }
    }

    @Test
    void everyHelpPageHasChineseVersion() throws IOException {
        List<Path> english = new ArrayList<>(files(RESOURCES, ".html"));
        // The Chinese help for steps comes from zh_CN-steps.yaml instead of HTML files.
        english.removeIf(page -> page.toString().contains("_zh_CN") || page.startsWith(RESOURCES.resolve("step")));

        assertThat(english).isNotEmpty().allSatisfy(page -> assertThat(
                        Path.of(page.toString().replace(".html", "_zh_CN.html")))
                .exists());
    }

    @Test
    void aStoredSentenceIsTranslatedWithItsArguments() {
        assertThat(chinese.of("rejected by eve: wrong day")).isEqualTo("被 eve 拒绝：wrong day");
        assertThat(chinese.of("  under way: batch 1: canary to 1 of 10 pods\nnobody knows this"))
                .isEqualTo("  进行中：开始第 1 批：将金丝雀扩容到 1/10 个 Pod\nnobody knows this");
        assertThat(missing).containsExactly("nobody knows this");
    }

    private static List<Path> files(Path root, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
