package io.jenkins.plugins.greyrelease.metric;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionPodNamesTest {
    private static VersionPodNames names(String app) {
        return new VersionPodNames("shop", app, "79445f78d9", "86b9c8f58f");
    }

    @Test
    void patternMatchesOnlyPodsOfBothVersionsOfTheApp() {
        String pattern = names("cart.v1").pattern();
        assertThat("cart.v1-79445f78d9-abcde").matches(pattern);
        assertThat("cart.v1-l3zo4-79445f78d9-abcde").matches(pattern);
        assertThat("cart.v1-x7f2a-86b9c8f58f-abcde").matches(pattern);
        assertThat("cart.v1-admin-5c9f7d4b6-abcde").doesNotMatch(pattern);
        assertThat("cart-v1-79445f78d9-abcde").doesNotMatch(pattern);
    }

    @Test
    void newPodsAreIdentifiedByHash() {
        VersionPodNames names = names("cart");
        assertThat("cart-x7f2a-86b9c8f58f-abcde").matches(names.pattern(true));
        assertThat("cart-l3zo4-79445f78d9-abcde").doesNotMatch(names.pattern(true));
    }

    @Test
    void longNamesAreTruncatedAsInKubernetes() {
        String app = "a".repeat(45);
        String pod = (app + "-x7f2a-86b9c8f58f-").substring(0, 58) + "abcde";
        assertThat(pod).matches(names(app).pattern());
        assertThat(pod).matches(names(app).pattern(true));
    }

    @Test
    void listedPodsAreIdentifiedByTheirLabelsOnly() {
        VersionPodNames pods = new VersionPodNames(
                        "shop", "db", "db-5d8f", "db-7b9c", Optional.of(new ListedPodNames(true, Set.of(), Set.of())))
                .withListed(Set.of("db-1", "db-2"), Set.of("db-0", "db-1", "db-21"));

        assertThat(Stream.of("db-0", "db-1", "db-2", "db-21", "db-3").filter(pods::has))
                .containsExactly("db-0", "db-2", "db-21");
        assertThat(pods.isCanary("db-2")).isTrue();
        assertThat(pods.isCanary("db-21")).isFalse();
    }
}
