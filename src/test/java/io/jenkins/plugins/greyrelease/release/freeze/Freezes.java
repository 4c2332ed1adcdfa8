package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.Rig;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sets and lifts freezes in the clusters of a {@link Rig}, as an administrator would. */
public record Freezes(Rig rig) {

    public void set(String cluster) {
        set(cluster, Optional.empty());
    }

    void set(String cluster, Optional<Instant> until) {
        set(cluster, new Freeze("sale", "Black Friday", "alice", Optional.empty(), until, Optional.empty()));
    }

    void set(String cluster, Freeze freeze) {
        await(store(cluster).set(freeze));
    }

    public void lift(String cluster) {
        await(store(cluster).lift("sale"));
    }

    void override(String cluster, String app, Duration length) {
        Instant now = rig.time.now();
        await(store(cluster).add(new FreezeOverride(Rig.NS + "/" + app, "INC-42", "bob", now, now.plus(length))));
    }

    FreezeStore store(String cluster) {
        return new FreezeStore(rig.port(cluster), rig.time);
    }

    private void await(CompletableFuture<Boolean> write) {
        rig.until(write::isDone);
        assertThat(write).isCompleted();
    }
}
