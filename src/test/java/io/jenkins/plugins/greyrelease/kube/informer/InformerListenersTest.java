package io.jenkins.plugins.greyrelease.kube.informer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InformerListenersTest {
    private final InformerListeners listeners = new InformerListeners();
    private final Runnable cart = () -> {};
    private final Runnable web = () -> {};

    @Test
    void anyListenerMatchesOnOneKey() {
        listeners.any(List.of("name:cart", "name:cart-x7f2"), cart);
        assertThat(listeners.of(Set.of("name:cart-x7f2", "label:app=cart"))).containsExactly(cart);
        assertThat(listeners.of(Set.of("label:app=cart"))).isEmpty();
    }

    @Test
    void allListenerRequiresEveryKey() {
        listeners.all(List.of("label:stage=prod", "label:app=cart"), cart);
        listeners.all(List.of("label:stage=prod", "label:app=web"), web);
        assertThat(listeners.of(Set.of("label:stage=prod", "label:app=cart"))).containsExactly(cart);
        assertThat(listeners.of(Set.of("label:stage=prod", "label:app=web"))).containsExactly(web);
        assertThat(listeners.of(Set.of("label:stage=prod"))).isEmpty();
    }

    @Test
    void listenerRegisteredTwiceIsCalledOnce() {
        listeners.any(List.of("name:cart"), cart);
        listeners.all(List.of("label:app=cart"), cart);
        assertThat(listeners.of(Set.of("name:cart", "label:app=cart"))).containsExactly(cart);
    }

    @Test
    void removedListenerIsNotCalled() {
        listeners.any(List.of("name:cart"), cart);
        listeners.all(List.of("label:app=cart"), cart);
        listeners.any(List.of("name:cart"), web);
        listeners.remove(cart);
        assertThat(listeners.of(Set.of("name:cart", "label:app=cart"))).containsExactly(web);
    }
}
