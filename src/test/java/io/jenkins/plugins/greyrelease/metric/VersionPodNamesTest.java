package io.jenkins.plugins.greyrelease.metric;

import static org.assertj.core.api.Assertions.assertThat;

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
}
