package io.jenkins.plugins.greyrelease.image.registry;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** The backoff and retry limit of an upload. */
final class UploadRetries {
    /** The number of consecutive failures without progress that are retried: about three minutes in total. */
    private static final int MOST = 10;

    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration LONGEST_ASKED = Duration.ofMinutes(5);

    private static final int NOT_ALLOWED = 405;
    private static final Pattern READ_ONLY = Pattern.compile("read.?only", Pattern.CASE_INSENSITIVE);

    private int inARow;

    /** Resets the count after the upload has made progress. */
    void over() {
        inARow = 0;
    }

    /** Adds advice if the registry is read-only, which it reports in its message or with status 405. */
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

    /** The delay before the next attempt; empty if the upload must fail. */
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
