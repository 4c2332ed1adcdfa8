package io.jenkins.plugins.greyrelease.image.registry;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** How long an upload waits before it goes on, and when it does not any more. */
final class UploadRetries {
    /** So often in a row nothing may come of it before the upload is given up: some three minutes. */
    private static final int MOST = 10;

    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration LONGEST_ASKED = Duration.ofMinutes(5);

    private static final int NOT_ALLOWED = 405;
    private static final Pattern READ_ONLY = Pattern.compile("read.?only", Pattern.CASE_INSENSITIVE);

    private int inARow;

    /** It has come further than before. */
    void over() {
        inARow = 0;
    }

    /** A registry that takes no images at all says so in a word, or refuses the method. */
    static HttpFailure words(HttpFailure failure, String repository) {
        if (failure.status() != NOT_ALLOWED
                && !READ_ONLY.matcher(failure.answer()).find()) {
            return failure;
        }
        return failure.reworded(
                "upload to " + repository,
                "it only reads: it is in read-only mode, or a cache in front of another registry; end that mode, or"
                        + " push to another registry");
    }

    /** How long to wait after a failure; empty: it is given up. */
    Optional<Duration> pause(HttpFailure why) {
        inARow++;
        Duration doubled = FIRST.multipliedBy(1L << (inARow - 1));
        Duration own = doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled;
        Duration asked = why.retryAfter().orElse(Duration.ZERO);
        if (inARow > MOST || asked.compareTo(LONGEST_ASKED) > 0) {
            return Optional.empty();
        }
        return Optional.of(asked.compareTo(own) > 0 ? asked : own);
    }
}
