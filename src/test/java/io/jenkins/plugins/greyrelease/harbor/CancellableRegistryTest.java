package io.jenkins.plugins.greyrelease.harbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.image.Descriptor;
import io.jenkins.plugins.greyrelease.image.Digest;
import io.jenkins.plugins.greyrelease.image.Registry;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CancellableRegistryTest {
    private final VirtualTime time = new VirtualTime();
    private Optional<String> reason = Optional.empty();

    @Test
    void queuedUploadFailsWhenCancelled() {
        Registry busy = (Registry) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Registry.class},
                (registry, method, arguments) -> new CompletableFuture<Void>());
        CompletableFuture<Void> upload = new CancellableRegistry(busy, () -> reason, time)
                .upload("shop/cart", Descriptor.of("", Digest.sha256(new byte[1]), 1), null, sent -> {});
        time.advance(Duration.ofHours(1));
        assertThat(upload).isNotDone();

        reason = Optional.of("stopped by ann");
        time.advance(Duration.ofSeconds(1));
        assertThatThrownBy(upload::join).hasMessageContaining("stopped by ann");
    }
}
