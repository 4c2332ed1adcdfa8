package io.jenkins.plugins.greyrelease.runtime;

import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Logs messages for administrators through {@code java.util.logging}. Removes control characters, and credentials in
 * URLs. Callers should name the object and its cluster, and must never pass bodies, headers or messages from a
 * Jenkinsfile. Thread-safe.
 */
public final class AdminLog {
    private final Logger logger;

    /** @param source the class after which the logger is named */
    public AdminLog(Class<?> source) {
        logger = Logger.getLogger(source.getName());
    }

    /** The prefix of a log line about a release: {@code gd9-a shop/cart release x7f2q: }. */
    public static String prefix(String clusters, String namespace, String app, String release) {
        return clusters + " " + namespace + "/" + app + (release.isEmpty() ? "" : " release " + release) + ": ";
    }

    /** Logs a line. The supplier is called only if the level is enabled. */
    public void line(Level level, Supplier<String> message) {
        // Without an explicit class name, the logger would infer AdminLog from the stack.
        logger.logp(level, logger.getName(), null, () -> clean(message.get()));
    }

    /** Logs a bug in this program, with its stack trace. */
    public void defect(Throwable thrown, Supplier<String> message) {
        logger.logp(Level.SEVERE, logger.getName(), null, thrown, () -> clean(message.get()));
    }

    private static String clean(String message) {
        return Printable.entry(Redaction.withoutUserInfo(message));
    }
}
