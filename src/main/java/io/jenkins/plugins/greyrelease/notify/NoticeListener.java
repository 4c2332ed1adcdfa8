package io.jenkins.plugins.greyrelease.notify;

/**
 * Hears what happens in runs.
 *
 * <p>Threads: any; what happens in one release is told in order. A listener never blocks and never throws: nobody waits
 * for it.
 */
@FunctionalInterface
public interface NoticeListener {
    /** Nobody. */
    NoticeListener NONE = notice -> {};

    /** Something has happened. The same may be told again, under the same id. */
    void hear(Notice notice);
}
