package io.jenkins.plugins.greyrelease.manifest.dump;

import static io.jenkins.plugins.greyrelease.manifest.dump.RandomHooksTest.any;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.release.template.TemplateDiff;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applies random sequences of edits to random templates. To run more of them, set {@code -Dgrey.editSeeds=20000}. */
class RandomDumpEditsTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final List<String> NAMES = List.of("cart", "proxy");
    private static final String ALLOWED = "metadata.annotations.*|spec.volumes.grey-dumps.*|spec.containers.\\w+."
            + "(lifecycle|lifecycle.preStop.*|env.GREY_DUMP_POD_IP.*|volumeMounts.*dumps.*)";

    private static PodTemplateSpec template(String yaml) {
        return YAML.unmarshal(yaml, PodTemplateSpec.class);
    }

    private static PodTemplateSpec edited(PodTemplateSpec template, Map<String, Object> arguments) {
        Map<String, Object> given = new HashMap<>(arguments);
        given.put("app", "cart");
        return DumpOnFailureArgs.from(given).edit().applied("cart", template);
    }

    private static String container(String name, Random random) {
        String words = YAML.asJson(RandomHooksTest.command("own", RandomHooksTest.words(random)));
        return "{name: " + name + ", image: a, livenessProbe: {"
                + any(random, List.of("exec: {command: [ok]}", "httpGet: {port: 80}", "tcpSocket: {port: 80}"))
                + any(random, List.of("", ", timeoutSeconds: 5", ", terminationGracePeriodSeconds: 16")) + "}"
                + any(random, List.of("", ", startupProbe: {tcpSocket: {port: 80}, terminationGracePeriodSeconds: 20}"))
                + any(random, List.of("", ", env: [{name: A, value: b}], volumeMounts: [{name: tmp, mountPath: /tmp}]"))
                + any(random, List.of("", "", ", resources: {limits: {ephemeral-storage: 200Mi}}"))
                + any(
                        random,
                        List.of(
                                "",
                                ", lifecycle: {}",
                                ", lifecycle: {postStart: {exec: {command: [start]}}}",
                                ", lifecycle: {preStop: {sleep: {seconds: 7}}}",
                                ", lifecycle: {preStop: {exec: {command: [sleep, '7']}}}",
                                ", lifecycle: {preStop: {exec: {command: " + words + "}}}"))
                + "}";
    }

    @Test
    void sequencesOfEditsKeepAllInvariants() {
        int first = Integer.getInteger("grey.firstEditSeed", 0);
        int seeds = Integer.getInteger("grey.editSeeds", 300);
        int accepted = 0;
        for (int seed = first; seed < first + seeds; seed++) {
            accepted += check(new Random(seed * 7919L), "-Dgrey.firstEditSeed=" + seed);
        }
        assertThat(accepted).as("edits that were not rejected").isGreaterThan(seeds);
    }

    private static int check(Random random, String seed) {
        String annotations = any(
                random,
                List.of("", "a: b", DumpVolume.SAFE_TO_EVICT + ": 'tmp, x'", DumpVolume.SAFE_TO_EVICT + ": ''"));
        PodTemplateSpec original = template("--- {metadata: {labels: {app: cart}, annotations: {" + annotations
                + "}}, spec: {"
                + any(random, List.of("", "terminationGracePeriodSeconds: 12, ", "terminationGracePeriodSeconds: 90, "))
                + "volumes: [{name: tmp, emptyDir: {}}], containers: [" + container("cart", random) + ", "
                + container("proxy", random) + "]}}");
        PodTemplateSpec now = original;
        Map<String, Map<String, Object>> settings = new TreeMap<>();
        int accepted = 0;
        for (int step = 0; step < 6; step++) {
            String name = any(random, NAMES);
            boolean removes = random.nextInt(4) == 0;
            Map<String, Object> given = new HashMap<>(Map.of("container", name, "remove", removes));
            given.putAll(any(
                    random,
                    List.of(
                            Map.of(),
                            Map.of("timeout", "8s", "keep", 1),
                            Map.of("maxSize", 256, "keep", 2),
                            Map.of("mountPath", "/var/dumps", "command", "ps", "healthCheck", "ok"))));
            String before = YAML.asJson(now);
            PodTemplateSpec next;
            try {
                next = edited(now, given);
            } catch (ManifestException e) {
                assertThat(e.getMessage()).as(seed).containsAnyOf("grace period", "ephemeral-storage");
                continue;
            }
            accepted++;
            assertThat(YAML.asJson(now)).as(seed).isEqualTo(before);
            now = template(YAML.asJson(next));
            settings.compute(name, (key, old) -> removes ? null : given);
            PodTemplateSpec direct = original;
            for (Map<String, Object> each : settings.values()) {
                direct = edited(direct, each);
            }
            assertThat(now).as(seed).isEqualTo(direct).isEqualTo(edited(now, given));
            assertThat(TemplateDiff.ofJson(Json.valueToTree(original), Json.valueToTree(now)))
                    .as(seed)
                    .allMatch(line -> line.substring(2).split(": ")[0].matches(ALLOWED + "|metadata.annotations"));
            assertLimits(original, now, seed);
        }
        assertThat(YAML.asJson(edited(now, Map.of("remove", true)))).as(seed).isEqualTo(YAML.asJson(original));
        return accepted;
    }

    private static void assertLimits(PodTemplateSpec original, PodTemplateSpec now, String seed) {
        long bytes = 0;
        long storage = 0;
        for (int index = 0; index < NAMES.size(); index++) {
            String own = YAML.asJson(original.getSpec().getContainers().get(index));
            storage += own.contains("200Mi") ? 200 << 20 : 0;
            DumpHook hook =
                    DumpHook.of(now.getSpec().getContainers().get(index)).orElse(null);
            if (hook != null) {
                Long pod = original.getSpec().getTerminationGracePeriodSeconds();
                long grace = Math.min(pod == null ? 30 : pod, own.contains(":16") ? 16 : own.contains(":20") ? 20 : 90);
                assertThat(2L * hook.seconds()).as(seed).isLessThanOrEqualTo(grace - (own.contains("sleep") ? 7 : 0));
                bytes += hook.limits().bytes();
            }
        }
        if (bytes > 0) {
            Quantity size = now.getSpec().getVolumes().get(1).getEmptyDir().getSizeLimit();
            assertThat(bytes * 1.9)
                    .as(seed)
                    .isLessThan(size.getNumericalAmount().doubleValue());
            assertThat(storage == 0 || 4 * bytes <= storage).as(seed).isTrue();
            assertThat(now.getMetadata()
                            .getAnnotations()
                            .get(DumpVolume.SAFE_TO_EVICT)
                            .split(","))
                    .as(seed)
                    .containsOnlyOnce(DumpVolume.NAME);
        }
    }

    @Test
    void itemsThatWereAddedLaterKeepTheirPosition() {
        Map<String, Object> given = Map.of("healthCheck", "ok");
        PodTemplateSpec hooked = edited(template("spec: {containers: [{name: cart}]}"), given);
        hooked.getSpec().getContainers().get(0).getEnv().add(new EnvVar("LATER", "1", null));
        assertThat(edited(hooked, given)).isEqualTo(hooked);
    }

    @Test
    void theVolumeStaysWhileAnotherContainerMountsIt() {
        PodTemplateSpec hooked = edited(
                template(
                        "spec: {containers: [{name: cart}, {name: reader, volumeMounts: [{name: grey-dumps, mountPath: /d}]}]}"),
                Map.of("healthCheck", "ok"));
        PodTemplateSpec removed = edited(hooked, Map.of("remove", true));
        assertThat(removed.getSpec().getVolumes()).hasSize(1);
        assertThat(removed.getSpec().getContainers())
                .extracting(Container::getLifecycle)
                .containsOnlyNulls();
    }

    @Test
    void theDiffShowsASummaryWithoutTheHeadersOfTheProbe() {
        PodTemplateSpec before =
                template("spec: {containers: [{name: cart, lifecycle: {preStop: {exec: {command: [own]}}},"
                        + " livenessProbe: {httpGet: {port: 80, httpHeaders: [{name: X-Key, value: hunter2}]}}}]}");
        assertThat(String.join("\n", TemplateDiff.of(before, edited(before, Map.of()))))
                .contains("+ spec.containers.cart.dumpOnFailure.command: JVM thread dump", "timeout 11s")
                .doesNotContain("hunter2", "ulimit", "- spec");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containers: [{name: cart, lifecycle: {preStop: {httpGet: {port: 80}}}}]        | Replace that hook with an exec hook
            containers: [{name: cart}], volumes: [{name: grey-dumps, secret: {}}]          | already has a volume named grey-dumps
            containers: [{name: cart, volumeMounts: [{name: a, mountPath: /grey-dumps}]}]  | Set 'mountPath'
            containers: [{name: cart, volumeMounts: [{name: grey-dumps, mountPath: /a}]}]  | Remove that mount
            containers: [{name: cart}], terminationGracePeriodSeconds: 0                   | that sets it, to 12
            containers: [{name: other}]                                                    | Set 'container' to one of: other
            """)
    void conflictsAreRejected(String pod, String advice) {
        assertThatThrownBy(() -> edited(template("spec: {" + pod + "}"), Map.of("healthCheck", "ok")))
                .isInstanceOf(ManifestException.class)
                .hasMessageContaining(advice);
    }
}
