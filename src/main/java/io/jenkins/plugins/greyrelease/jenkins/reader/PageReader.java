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

/** Who reads a page. */
public record PageReader(Language language, ZoneId zone) {
    /** Who has sent the current request. */
    public static PageReader current() {
        return new PageReader(Language.current(), UserZone.current());
    }

    /**
     * The page for this reader: in the reader's language, with times by the reader's clock.
     *
     * @param html renders the page, with {@link Message#say} for its texts; names and what people have typed stand in
     *     {@code <code>} or in elements with {@code translate="no"}
     */
    public String page(Supplier<String> html) {
        // many rows of a table say the same
        Map<Message, String> messages = new HashMap<>();
        Map<String, String> known = new HashMap<>();
        return PageTranslation.of(
                Message.render(message -> messages.computeIfAbsent(message, language::of), html),
                text -> known.computeIfAbsent(text, this::text));
    }

    private String text(String english) {
        return LocalTimes.in(zone, language.of(english));
    }

    /** A time on the reader's clock. */
    public String shown(Instant at) {
        return LocalTimes.shown(zone, at);
    }

    /** The same for a page. */
    public ContainerTag<?> moment(Instant at) {
        return time(shown(at)).attr("datetime", at.toString());
    }
}
