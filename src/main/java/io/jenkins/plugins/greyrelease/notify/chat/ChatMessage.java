package io.jenkins.plugins.greyrelease.notify.chat;

import io.jenkins.plugins.greyrelease.notify.Notice;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The content of a chat message for a notification.
 *
 * @param text the location of the event, followed by its log line
 * @param link the URL of the run's page or approval page; empty if there is none
 */
record ChatMessage(String text, String link, String linkText) {
    private static final int MAX_CLUSTER_NAMES = 3;

    static ChatMessage of(Notice notice) {
        return new ChatMessage(
                location(notice) + ": " + notice.text(),
                notice.page(),
                notice.run().ballot().isPresent() ? "Vote" : notice.run().id());
    }

    private static String location(Notice notice) {
        String app = notice.release()
                .map(each -> (each.namespace().isEmpty() ? "" : each.namespace() + "/") + each.app())
                .orElse(notice.run().id());
        List<String> clusters = notice.clusters();
        String where = clusters.isEmpty()
                ? ""
                : " in "
                        + (clusters.size() > MAX_CLUSTER_NAMES
                                ? clusters.size() + " clusters"
                                : String.join(", ", clusters));
        String batch = notice.batch() == 0 ? "" : ", batch " + notice.batch();
        return app + where + batch + (notice.batches() == 0 || notice.batch() == 0 ? "" : " of " + notice.batches());
    }

    /** For chats that interpret tags in plain text, such as {@code <at user_id="all">} and {@code <@all>}. */
    ChatMessage withoutTags() {
        return new ChatMessage(text.replace('<', '＜'), link, linkText.replace('<', '＜'));
    }

    /** The message as plain text. Chats turn URLs into links automatically. */
    String plain() {
        return link.isEmpty() ? text : text + "\n" + linkText + ": " + link;
    }

    /**
     * The message as plain text, with the text truncated so that the result fits in the given number of UTF-8 bytes.
     */
    String plain(int maxBytes) {
        int excess = plain().getBytes(StandardCharsets.UTF_8).length - maxBytes;
        if (excess <= 0) {
            return plain();
        }
        int room = text.getBytes(StandardCharsets.UTF_8).length - excess - "…".getBytes(StandardCharsets.UTF_8).length;
        int end = 0;
        for (int used = 0; end < text.length(); end = text.offsetByCodePoints(end, 1)) {
            used += Character.toString(text.codePointAt(end)).getBytes(StandardCharsets.UTF_8).length;
            if (used > room) {
                break;
            }
        }
        return new ChatMessage(text.substring(0, end) + "…", link, linkText).plain();
    }
}
