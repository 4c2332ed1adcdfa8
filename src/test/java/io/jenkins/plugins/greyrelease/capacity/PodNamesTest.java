package io.jenkins.plugins.greyrelease.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PodNamesTest {
    private static final String LONG = "a-very-long-name-of-an-app-that-somebody-has-chosen-for-it";

    private final PodNames names = new PodNames(List.of("cart", "cart-redis", "cart-db", LONG));

    @Test
    void podNamePrefixIdentifiesItsDeployment() {
        assertThat(names.deployment("cart-79445f78d9-")).contains("cart");
        assertThat(names.deployment("cart-redis-79445f78d9-")).contains("cart-redis");
        assertThat(names.deployment("cart-db-79445f78d9-")).contains("cart-db");
    }

    @Test
    void releaseIdBeforeTheHashIsIgnored() {
        assertThat(names.deployment("cart-x7f2a-86b9c8f58f-")).contains("cart");
        assertThat(names.deployment("cart-redis-x7f2a-86b9c8f58f-")).contains("cart-redis");
    }

    @Test
    void truncatedNamesAreMatched() {
        assertThat(names.deployment((LONG + "-79445f78d9-").substring(0, 58))).contains(LONG);
    }

    @Test
    void unrelatedPodsMatchNoDeployment() {
        assertThat(names.deployment("cart-")).as("of a DaemonSet").isEmpty();
        assertThat(names.deployment("web-79445f78d9-")).isEmpty();
        assertThat(names.deployment("")).isEmpty();
    }
}
