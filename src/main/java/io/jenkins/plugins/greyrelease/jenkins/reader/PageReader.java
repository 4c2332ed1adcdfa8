package io.jenkins.plugins.greyrelease.jenkins.reader;

import static j2html.TagCreator.time;

import io.jenkins.plugins.greyrelease.runtime.LocalTimes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import j2html.tags.ContainerTag;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The language and time zone of the user who views a page. */
public record PageReader(Language language, ZoneId zone) {
    /** Returns the settings of the user who sent the current request. */
    public static PageReader current() {
        return new PageReader(Language.current(), UserZone.current());
    }

    /**
     * Renders a page in the user's language and time zone.
     *
     * @param html renders the page, using {@link Message#say} for its texts; names and user input must be inside
     *     {@code <code>} or an element with {@code translate="no"}
     */
    public String page(Supplier<String> html) {
        // cache translations, because many table rows repeat the same text
        Map<Message, String> messages = new HashMap<>();
        Map<String, String> translations = new HashMap<>();
        return PageTranslation.of(
                Message.render(message -> messages.computeIfAbsent(message, language::of), html),
                text -> translations.computeIfAbsent(text, this::text));
    }

    private String text(String english) {
        return LocalTimes.in(zone, language.of(english));
    }

    /** Formats a time in the user's time zone. */
    public String shown(Instant at) {
        return LocalTimes.shown(zone, at);
    }

    /** Renders a time element in the user's time zone. */
    public ContainerTag<?> moment(Instant at) {
        return time(shown(at)).attr("datetime", at.toString());
    }
}
