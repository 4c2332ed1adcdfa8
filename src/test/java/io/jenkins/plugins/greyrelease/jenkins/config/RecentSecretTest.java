package io.jenkins.plugins.greyrelease.jenkins.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentSecretTest {
    private final VirtualTime time = new VirtualTime();
    private final List<String> errors = new ArrayList<>();
    private int reads;
    private String stored = "s3cret";

    private final RecentSecret secret = new RecentSecret(this::read, time, e -> errors.add(e.getMessage()));

    private String read() {
        reads++;
        if (stored == null) {
            throw new IllegalStateException("credentials 'sonar-webhook' are gone");
        }
        return stored;
    }

    private String after(Duration wait) {
        time.advance(wait);
        return secret.get();
    }

    @Test
    void repeatedRequestsReadSecretOncePerInterval() {
        for (int i = 0; i < 1000; i++) {
            assertThat(secret.get()).isEqualTo("s3cret");
        }
        assertThat(reads).isEqualTo(1);
        stored = "new";
        assertThat(after(Duration.ofSeconds(5))).isEqualTo("new");
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void readFailureIsReportedOnceUntilRecovery() {
        stored = null;
        for (int i = 0; i < 10; i++) {
            assertThat(after(Duration.ofSeconds(5))).isEmpty();
        }
        assertThat(errors).containsExactly("credentials 'sonar-webhook' are gone");
        stored = "back";
        assertThat(after(Duration.ofSeconds(5))).isEqualTo("back");
        stored = null;
        assertThat(after(Duration.ofSeconds(5))).isEmpty();
        assertThat(errors).hasSize(2);
    }
}
