package io.jenkins.plugins.greyrelease.kube;

import java.time.Instant;
import java.util.Optional;

/** Hears a container's log. Calls for one log never overlap. */
public interface LogListener {

    /** The server has accepted the request. A log without lines has no other call until it ends. */
    default void opened() {}

    /**
     * A line.
     *
     * @param at when the container wrote it; two lines may have the same time
     * @param text without the end of line
     */
    void line(Instant at, String text);

    /**
     * No more comes; the last call.
     *
     * @param cause empty: the server ended it, because the container ended or because its node started a new log file,
     *     which looks the same from here. Otherwise what broke it
     */
    void closed(Optional<KubeException> cause);
}
