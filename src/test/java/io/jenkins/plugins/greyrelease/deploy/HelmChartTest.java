package io.jenkins.plugins.greyrelease.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HelmChartTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);

    static HelmChart chart(Map<String, String> set) {
        return new HelmChart(
                "cart",
                "charts/cart",
                "",
                "",
                List.of("{cluster}.yaml"),
                set,
                Map.of(),
                false,
                "",
                Duration.ofMinutes(5));
    }

    private static List<String> arguments(Map<String, String> set) {
        return chart(set)
                .in("east", Optional.of("harbor.example:5000/shop/cart:2.0@" + DIGEST))
                .arguments();
    }

    @Test
    void imagePartsAreSetAsStrings() {
        assertThat(arguments(Map.of("name", "{repository}", "tag", "{tag}", "region", "{cluster}")))
                .contains(
                        "--values=east.yaml",
                        "--set=region=east",
                        "--set-string=name=harbor.example:5000/shop/cart",
                        "--set-string=tag=2.0@" + DIGEST);
    }

    @Test
    void tagOmitsTheDigestIfAnotherValueHasIt() {
        assertThat(arguments(Map.of("tag", "{tag}", "digest", "{digest}")))
                .contains("--set-string=tag=2.0", "--set-string=digest=" + DIGEST);
    }

    @Test
    void valueCannotSetAnotherKey() {
        assertThat(arguments(Map.of("note", "{a,admin=true"))).contains("--set=note=\\{a\\,admin=true");
    }
}
