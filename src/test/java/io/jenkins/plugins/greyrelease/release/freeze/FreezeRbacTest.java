package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.apiserver.Rbac;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FreezeRbacTest {
    private static final String A = "gd9-a";

    private final Rig rig = new Rig(1, A);
    private final Freezes freezes = new Freezes(rig);
    private final Freeze freeze =
            new Freeze("sale", "Sale", "alice", Optional.empty(), Optional.empty(), Optional.empty());
    private final FreezeOverride override =
            new FreezeOverride("shop/cart", "INC-42", "bob", Instant.EPOCH, Instant.EPOCH);

    @Test
    void theRoleForSettingFreezesDoesNotAllowAnOverride() {
        grant("freezes.yaml", "set-freezes.yaml");
        freezes.set(A);
        freezes.lift(A);
        assertDenied(
                freezes.store(A).add(override), "missing permission to override configmaps", "override-freezes.yaml");
    }

    @Test
    void theRoleForOverridesDoesNotAllowLiftingAFreeze() {
        freezes.set(A);
        grant("freezes.yaml", "override-freezes.yaml");
        freezes.override(A, "cart", Duration.ofHours(1));
        freezes.override(A, "pay", Duration.ofHours(1));
        assertDenied(freezes.store(A).lift("sale"), "missing permission to freeze configmaps", "set-freezes.yaml");
    }

    @Test
    void anAccountThatReleasesToAllNamespacesCanNeitherSetNorOverride() {
        grant("freezes.yaml");
        new GrantedRole("release.yaml").in(rig.servers.get(A), Rbac.ANY);
        assertDenied(freezes.store(A).set(freeze), "set-freezes.yaml");
        assertDenied(freezes.store(A).add(override), "override-freezes.yaml");
    }

    private void grant(String... files) {
        new GrantedRole(files).in(rig.servers.get(A), FreezeStore.NAMESPACE);
    }

    private void assertDenied(CompletableFuture<Boolean> write, String... texts) {
        rig.until(write::isDone);
        assertThat(write.handle((done, failure) -> failure).join()).hasMessageContainingAll(texts);
    }
}
