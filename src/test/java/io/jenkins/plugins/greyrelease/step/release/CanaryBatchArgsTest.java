package io.jenkins.plugins.greyrelease.step.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.step.Parameter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CanaryBatchArgsTest {

    private static Map<String, Object> args(Object... more) {
        Map<String, Object> args = new LinkedHashMap<>();
        args.put("app", "cart");
        args.put("image", "harbor.test.example/shop/cart:1.4.0");
        args.put("batches", List.of(1, 4, 5));
        for (int i = 0; i < more.length; i += 2) {
            args.put((String) more[i], more[i + 1]);
        }
        return args;
    }

    private static List<String> problems(Map<String, Object> args) {
        return catchThrowableOfType(BadArgumentsException.class, () -> CanaryBatchArgs.from(args))
                .problems();
    }

    @Test
    void omittedArgumentsGetDefaults() {
        ReleaseSpec.Change change = new ReleaseSpec.Change.Image(Optional.empty(), "cart:1");
        ReleaseSpec spec = CanaryBatchArgs.from(args()).spec(List.of("a"), change);
        assertThat(spec)
                .isEqualTo(new ReleaseSpec(
                        "cart",
                        "default",
                        change,
                        List.of("a"),
                        Batches.of(new BatchSize.Pods(1), new BatchSize.Pods(4), new BatchSize.Pods(5)),
                        PodLimits.DEFAULT,
                        Timing.DEFAULT,
                        FailurePolicy.DEFAULT,
                        TrafficPolicy.DEFAULT,
                        WorkloadPolicy.DEFAULT,
                        false,
                        List.of()));
    }

    @Test
    void parsesParametersInJenkinsfileNotation() {
        CanaryBatchArgs args = CanaryBatchArgs.from(args(
                "namespace",
                "shop",
                "container",
                "app",
                "clusters",
                "idc:gd9",
                "batches",
                "1, 25%, rest",
                "maxParallel",
                2L,
                "capacity",
                "surge",
                "maxSurge",
                2,
                "maxUnavailable",
                "25%",
                "minReadySeconds",
                30,
                "progressDeadline",
                "5m",
                "soak",
                "PT1H",
                "onFailure",
                "continue",
                "onAbort",
                "pause",
                "maxFailedClusters",
                1,
                "strict",
                true,
                "gitops",
                "handled"));
        assertThat(args.clusters()).containsExactly("idc:gd9");
        assertThat(args.batches().sizes())
                .containsExactly(new BatchSize.Pods(1), new BatchSize.Percent(25), new BatchSize.Rest());
        assertThat(args.batches().maxParallel()).isEqualTo(2);
        assertThat(args.limits().capacity()).isEqualTo(Capacity.SURGE);
        assertThat(args.limits().maxSurge()).contains("2");
        assertThat(args.limits().maxUnavailable()).contains("25%");
        assertThat(args.timing().minReady()).contains(Duration.ofSeconds(30));
        assertThat(args.timing().progressDeadline()).isEqualTo(Duration.ofMinutes(5));
        assertThat(args.timing().soak()).isEqualTo(Duration.ofHours(1));
        assertThat(args.failures().onFailure()).isEqualTo(OnFailure.CONTINUE);
        assertThat(args.failures().onAbort()).isEqualTo(OnFailure.PAUSE);
        assertThat(args.batches().strict()).isTrue();
        assertThat(args.gitopsHandled()).isTrue();
    }

    @Test
    void documentedDefaultsMatchActualDefaults() {
        List<Parameter<?>> named = CanaryBatchArgs.SPEC.parameters().stream()
                .filter(each ->
                        !each.choices().isEmpty() || each.defaultDescription().matches("\\d+m?|false"))
                .toList();
        assertThat(named).hasSizeGreaterThan(9).allSatisfy(each -> assertThat(
                        CanaryBatchArgs.from(args(each.name(), each.defaultDescription())))
                .isEqualTo(CanaryBatchArgs.from(args())));
    }

    @Test
    void allArgumentErrorsAreReportedTogether() {
        Map<String, Object> args = args(
                "app",
                "Cart",
                "image",
                "cart image",
                "batches",
                Arrays.asList(1, new BigDecimal("1.4"), 0),
                "batch",
                1,
                "spread",
                "sequenz",
                "maxParallel",
                0,
                "soak",
                "soon",
                "strict",
                "maybe",
                "clusters",
                List.of("a", 3));
        assertThat(problems(args))
                .containsExactlyInAnyOrder(
                        "unknown parameter 'batch' (did you mean 'batches'?). Valid parameters: "
                                + String.join(", ", CanaryBatchArgs.SPEC.names()),
                        "app: 'Cart': must be a valid Kubernetes name: lower-case"
                                + " letters, digits, '-' and '.', at most 253 characters",
                        "image: 'cart image': must be an image reference such as"
                                + " registry.example/shop/cart:1.4.0, optionally with @sha256:<64 hex digits>",
                        "clusters: [a, 3]: must be a list of non-empty strings, but contains 3",
                        "batches: [1, 1.4, 0]: '1.4' is not a valid batch size. Use " + BatchSize.ALLOWED,
                        "batches: [1, 1.4, 0]: 0 is not a valid batch size. Use " + BatchSize.ALLOWED,
                        "spread: 'sequenz': must be 'sequence' or 'even' or 'fill' (did you mean 'sequence'?)",
                        "maxParallel: 0: must be an integer from 1 to 100",
                        "soak: 'soon': must be a duration such as '90s', '10m', '1h30m' or 'PT10M', or a number of"
                                + " seconds",
                        "strict: 'maybe': must be true or false");
    }

    @Test
    void missingArgumentsAreReported() {
        assertThat(problems(Map.of()))
                .containsExactly(
                        "app: is required. Specify a string",
                        "batches: is required. Specify a list of batch sizes",
                        "image: is required. Set 'image' to release a new image, 'manifest' to"
                                + " release a whole Deployment, 'config' to release new configuration, or"
                                + " 'patch' to change other fields of the pod template");
    }

    @Test
    void invalidArgumentUsedByTwoOthersIsReportedOnce() {
        assertThat(problems(args("config", "from=conf/; mountPath=/etc/shop", "container", 1.5)))
                .containsExactly("container: 1.5: must be a string");
    }

    @Test
    void conflictingArgumentsAreRejected() {
        assertThat(problems(args("manifest", "cart.yaml")))
                .containsExactly("'image' and 'manifest' cannot be combined. Set only one of them");
        assertThat(problems(args("spread", "even", "onFailure", "continue", "maxFailedClusters", 1, "maxParallel", 2)))
                .hasSize(2)
                .allMatch(p -> p.contains("is only valid if 'spread' is 'sequence'"));
        assertThat(problems(args("onFailure", "continue")))
                .singleElement()
                .asString()
                .startsWith("maxFailedClusters");
        assertThat(problems(args("maxFailedClusters", 2)))
                .containsExactly("maxFailedClusters: 2: is only valid if 'onFailure' is 'continue'");
        assertThat(problems(args("maxSurge", 0))).singleElement().asString().contains("no pod can be replaced");
        assertThat(problems(args("maxSurge", 2.5)))
                .containsExactly("maxSurge: 2.5: must be a number of pods (0 or more) or a percentage such as '25%'");
        assertThat(problems(args("onAbort", "continue")))
                .containsExactly("onAbort: 'continue': must be 'rollback' or 'pause'");
    }

    @Test
    void theRestCanOnlyBeTheLastBatch() {
        assertThat(problems(args("batches", List.of("rest", 1))))
                .containsExactly(
                        "batches: [rest, 1]: 'rest' must be the last batch, because it includes all remaining pods");
        assertThat(problems(args("batches", List.of())))
                .singleElement()
                .asString()
                .contains("1 to 100 batch sizes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cart",
                "cart:1",
                "localhost:5000/cart",
                "harbor.test.example/shop/cart-api:1.4.0-rc1",
                "shop/a__b.c:v1@sha256:0123456789012345678901234567890123456789012345678901234567890123"
            })
    void validImageReferencesAreAccepted(String image) {
        assertThat(CanaryBatchArgs.from(args("image", image)).image()).contains(image);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cart", "cart:", "https://harbor.example/cart", "cart@sha256:12", "cart:1 2", "/cart"})
    void invalidImageReferencesAreRejected(String image) {
        assertThatThrownBy(() -> CanaryBatchArgs.from(args("image", image)))
                .isInstanceOf(BadArgumentsException.class)
                .hasMessageStartingWith("canaryBatch: image: '" + image + "': must be an image");
    }
}
