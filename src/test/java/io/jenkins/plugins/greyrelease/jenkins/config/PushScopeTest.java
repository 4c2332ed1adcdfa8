package io.jenkins.plugins.greyrelease.jenkins.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PushScopeTest {
    private static final PushScope SCOPE = new PushScope(List.of("test/shop", "gd9", "*/tools/"));

    @Test
    void allowsRepositoriesUnderRegistryOrProject() {
        assertThat(List.of("test/shop/cart", "test/shop", "gd9/web/cart", "nh/tools/buildkit", "test/tools/x"))
                .allMatch(SCOPE::allows);
        assertThat(List.of(
                        "test/shopping/cart", "test/base/tomcat", "gd99/shop/cart", "nh/toolsmith/x", "nh/a/tools/x"))
                .noneMatch(SCOPE::allows);
        assertThat(new PushScope(List.of("*")).allows("nh/anything")).isTrue();
        assertThat(new PushScope(List.of()).allows("test/shop/cart")).isFalse();
    }

    @Test
    void reportsUnknownRegistries() {
        assertThat(SCOPE.unknown(List.of("gd9", "nh"))).containsExactly("test");
    }
}
