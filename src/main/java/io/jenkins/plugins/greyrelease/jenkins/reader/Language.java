package io.jenkins.plugins.greyrelease.jenkins.reader;

import io.jenkins.plugins.greyrelease.release.compat.SentenceTable;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.CheckMessages;
import io.jenkins.plugins.greyrelease.yaml.YamlNode;
import io.jenkins.plugins.greyrelease.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jvnet.localizer.LocaleProvider;
import org.kohsuke.stapler.Stapler;

/**
 * The language of a page. The translations are in a catalog file, keyed by {@link Message} code. For plain text without
 * a code, {@code sentences.yaml} is searched for the matching code. Text without a translation stays in English.
 */
public final class Language {

    /** English, which needs no catalog because the messages in the code are English. */
    public static final Language ENGLISH = new Language(Map.of(), Map.of(), missing -> {});

    /**
     * Maps English text back to its message. These messages reach a page as plain text, because the verdict of a check
     * holds only a string.
     */
    private static final Map<String, Message> VERDICT_REASONS = Map.of(
            CheckMessages.PLACEHOLDER.text(), CheckMessages.PLACEHOLDER,
            CheckMessages.NO_CHECK.text(), CheckMessages.NO_CHECK);

    private final Map<String, String> texts;
    private final SentenceTable sentences;
    private final Consumer<String> missing;

    /**
     * @param stored the message codes for sentences that earlier plugin versions stored as plain text
     * @param missing receives each text that has no translation
     */
    Language(Map<String, String> catalog, Map<String, String> stored, Consumer<String> missing) {
        this.texts = catalog;
        this.sentences = new SentenceTable(stored);
        this.missing = missing;
    }

    /** Lazy holder for Simplified Chinese. */
    private static final class Chinese {
        static final Language LANGUAGE = new Language(chineseCatalog(), catalog("sentences"), missing -> {});
    }

    /** Returns the language of the current request's locale, or English outside a request. */
    public static Language current() {
        return Stapler.getCurrentRequest2() == null ? ENGLISH : of(LocaleProvider.getLocale());
    }

    /** Falls back to English if the locale has no catalog, as Jenkins does for its own texts. */
    static Language of(Locale locale) {
        return locale.getLanguage().equals("zh") && locale.getCountry().equals("CN") ? Chinese.LANGUAGE : ENGLISH;
    }

    /** Reads all files of the Chinese catalog. */
    static Map<String, String> chineseCatalog() {
        return Stream.of("zh_CN", "zh_CN-steps", "zh_CN-dashboard")
                .flatMap(name -> catalog(name).entrySet().stream())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Reads a YAML resource of this package. */
    static Map<String, String> catalog(String name) {
        try (InputStream file = Language.class.getResourceAsStream(name + ".yaml")) {
            Map<String, String> texts = new LinkedHashMap<>();
            YamlReader.one(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .map(YamlNode.Mapping.class::cast)
                    .ifPresent(all -> all.entries().forEach(each -> texts.put(text(each.key()), text(each.value()))));
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(YamlNode node) {
        return ((YamlNode.Scalar) node).text();
    }

    /** Translates a message; see {@link Message#of}. */
    public String say(String code, String english, Object... args) {
        return of(Message.of(code, english, args));
    }

    /** Whether the catalog has this code. */
    public boolean translates(String code) {
        return texts.containsKey(code);
    }

    /** Translates a message by its code. */
    public String of(Message message) {
        return translate(message, missing);
    }

    /** Translates plain text that has no message code, line by line. */
    public String of(String english) {
        return of(Message.plain(english));
    }

    private String translate(Message message, Consumer<String> unknown) {
        if (texts.isEmpty()) {
            return message.text();
        }
        String template = texts.get(message.code());
        if (template == null) {
            return message.text().lines().map(line -> line(line, unknown)).collect(Collectors.joining("\n"));
        }
        // Do not report a missing translation for a message argument, because most arguments are names, which need no
        // translation.
        return Message.format(
                template,
                message.args().stream().map(each -> translate(each, name -> {})).toList());
    }

    private String line(String english, Consumer<String> unknown) {
        String text = english.strip();
        Message known = VERDICT_REASONS.containsKey(text) ? VERDICT_REASONS.get(text) : sentences.read(text);
        if (texts.containsKey(known.code())) {
            return english.replace(text, of(known));
        }
        if (!text.isEmpty()) {
            unknown.accept(text);
        }
        return english;
    }
}
