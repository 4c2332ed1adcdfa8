package io.jenkins.plugins.greyrelease.jenkins.reader;

import java.time.ZoneId;
import java.util.Collection;
import java.util.Map;

/** Creates page readers with the Chinese language and the Shanghai time zone, for page tests. */
public final class ChineseReader {
    private ChineseReader() {}

    /** @param missing collects the texts that have no translation */
    public static PageReader collecting(Collection<String> missing) {
        return reader(Language.catalog("sentences"), missing);
    }

    /**
     * Creates a reader that translates only by message code. It does not use the table that translates the English
     * sentences stored by earlier versions.
     */
    public static PageReader byCodeOnly(Collection<String> missing) {
        return reader(Map.of(), missing);
    }

    private static PageReader reader(Map<String, String> sentences, Collection<String> missing) {
        Map<String, String> catalog = Language.chineseCatalog();
        return new PageReader(
                new Language(catalog, sentences, text -> {
                    // A page is translated in two passes. The second pass also sees text that the first
                    // pass translated by message code.
                    if (!catalog.containsValue(text) && text.codePoints().noneMatch(Character::isIdeographic)) {
                        missing.add(text);
                    }
                }),
                ZoneId.of("Asia/Shanghai"));
    }
}
