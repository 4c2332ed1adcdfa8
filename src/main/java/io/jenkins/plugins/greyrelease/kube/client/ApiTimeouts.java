package io.jenkins.plugins.greyrelease.kube.client;

import java.time.Duration;

/**
 * The response timeouts.
 *
 * @param reads for reads, and for the server to accept a watch
 * @param writes for writes. An API server first calls admission webhooks, each of which may take 30 s, and gives up
 *     after 60 s. Closing the connection earlier would cancel the write.
 */
public record ApiTimeouts(Duration reads, Duration writes) {
    static final ApiTimeouts DEFAULT = new ApiTimeouts(Duration.ofSeconds(10), Duration.ofSeconds(65));

    Duration of(ApiCall call) {
        return call.isRead() ? reads : writes;
    }
}
