package io.jenkins.plugins.greyrelease.step.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultEffect;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants of this package with random call graphs, concurrent builds, kills, wrong clocks and a slow
 * cluster. To run other scenarios, set {@code grey.environmentSeeds} or {@code grey.firstSeed}.
 */
class RandomEnvironmentsTest {

    private static final int SERVICES = 6;
    private static final List<String> FORMS = List.of(
            "%s:80", "http://%s/api", "%s.shop", "%s.shop.svc:80", "grpc://user@%s.shop.svc.cluster.local:80/v1");
    private static final Pattern ADDRESS = Pattern.compile("\\b(s\\d)(?:\\.([a-z0-9-]+))?");

    @Test
    void environmentsStayApartAndLeaveNothingBehind() {
        long first = Long.getLong("grey.firstSeed", 0);
        int verified = 0;
        for (long seed = first; seed < first + Long.getLong("grey.environmentSeeds", 25); seed++) {
            try {
                verified += new Scenario(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(verified).isPositive();
    }

    private static final class Scenario {
        private final SplittableRandom random;
        private final EnvironmentRig rig;
        private final Map<String, Set<String>> calls = new TreeMap<>();
        private int verified;

        Scenario(long seed) {
            random = new SplittableRandom(seed);
            rig = new EnvironmentRig(seed, 2 + random.nextInt(4));
            StringBuilder base = new StringBuilder(Shop.deployment("load", "", "TARGET=s0:80"))
                    .append(Shop.object("v1", "Secret", "private", "stringData: {key: value}"))
                    .append(Shop.policy("open", "podSelector: {}, ingress: [{}]"));
            IntStream.range(0, SERVICES).forEach(i -> base.append(app("s" + i)));
            rig.base(base.toString());
            // Neighbours that look like expired environments.
            for (String name : List.of("env-main-0123456789", "other")) {
                HasMetadata neighbour = rig.namespace(name, Map.of(EnvironmentLabels.ENVIRONMENT, "shop"));
                rig.server.update(
                        EnvironmentRig.USER,
                        Kind.NAMESPACE.untyped(),
                        Workloads.annotated(neighbour, EnvironmentLabels.EXPIRES, "2020-01-01T00:00:00Z"));
            }
            rig.server.collector().delay(() -> Duration.ofMillis(random.nextInt(4000)));
        }

        private String app(String name) {
            calls.put(name, new TreeSet<>());
            List<String> variables = new ArrayList<>();
            StringBuilder file = new StringBuilder();
            for (int i = 0; i < SERVICES; i++) {
                if (random.nextInt(5) == 0) {
                    calls.get(name).add("s" + i);
                    String address = FORMS.get(random.nextInt(FORMS.size())).formatted("s" + i);
                    if (random.nextBoolean()) {
                        variables.add("V" + i + "=" + address);
                    } else {
                        file.append(address).append(' ');
                    }
                }
            }
            return Shop.deployment(
                            name,
                            "envFrom: [{configMapRef: {name: " + name
                                    + "}}, {secretRef: {name: private, optional: true}}]",
                            variables.toArray(String[]::new))
                    + Shop.service(name, name)
                    + Shop.object("v1", "ConfigMap", name, "data: {LIST: '" + file + "'}");
        }

        /** Returns the number of environments whose contents were verified. */
        int run() {
            cleanUpPeriodically();
            for (int i = 0; i < 10; i++) {
                startBuild();
                rig.time.advance(Duration.ofMillis(
                        random.nextInt(List.of(20, 5_000, 90_000, 900_000).get(random.nextInt(4)))));
                rig.builds.stream()
                        .filter(each -> !each.process.alive() && random.nextInt(3) == 0)
                        .forEach(EnvironmentRig.Build::start);
            }
            rig.time.advance(Duration.ofHours(3));
            assertThat(rig.violations).isEmpty();
            assertThat(rig.names(Kind.NAMESPACE, null)).containsExactly("env-main-0123456789", "other", "shop");
            assertThat(rig.server.list(Kind.POD, null, null))
                    .allMatch(pod -> pod.getMetadata().getNamespace().equals("shop"));
            for (EnvironmentRig.Build build : rig.builds) {
                if (build.process.alive()) {
                    StepOutcome end = build.outcome.getNow(null);
                    assertThat(end.message())
                            .matches(
                                    "|.*(taken over by|newer build|its limit of|stopped |block failed|was deleted while).*");
                }
            }
            return verified;
        }

        private void cleanUpPeriodically() {
            FaultyCluster port = new FaultyCluster(rig.cluster.port(), rig.time, random);
            port.start(Fault.always(Fault.WRITES, Fault.slow(Duration.ofSeconds(random.nextInt(30)))));
            rig.environments(port).deleteExpired().whenComplete((deleted, failure) -> {
                if (failure != null) {
                    rig.violations.add("the cleanup failed: " + failure);
                }
                rig.time.after(Duration.ofMinutes(5), this::cleanUpPeriodically);
            });
        }

        private void startBuild() {
            String changed = "s" + random.nextInt(SERVICES);
            String image = "shop/" + changed + ":build-" + rig.builds.size();
            EnvironmentRig.Build build = rig
            .new Build(
                    List.of("a/ci", "b/ci").get(random.nextInt(2)),
                    "branch",
                    List.of("feature/a", "feature-a").get(random.nextInt(2)),
                    "images",
                    Map.of(changed, image),
                    "dependencies",
                    random.nextInt(4) == 0 ? "copy" : "share",
                    "keep",
                    random.nextInt(3) == 0 ? "20m" : "0");
            build.clockError = Duration.ofHours(random.nextInt(-12, 12));
            build.onBlock = () -> {
                verify(build, changed, image);
                Verdict verdict = random.nextBoolean() ? new Verdict.Passed() : new Verdict.Rejected("a test failed");
                rig.time.after(
                        Duration.ofSeconds(random.nextInt(random.nextBoolean() ? 30 : 3600)),
                        () -> build.verdict.complete(verdict));
            };
            build.start();
            switch (random.nextInt(8)) {
                case 0, 1 -> {
                    build.process.dieAt(Fault.WRITES, 1 + random.nextInt(20), CrashPoint.values()[random.nextInt(2)]);
                    build.mayHaveExpired = true;
                }
                case 2 ->
                    build.port.start(Fault.always(Fault.WRITES, Fault.slow(Duration.ofMillis(random.nextInt(6000)))));
                case 3 ->
                    build.port.start(Fault.always(Fault.WRITES, new FaultEffect.LoseResponse())
                            .withProbability(0.2)
                            .times(2));
                case 4 ->
                    build.port.start(Fault.always(Fault.ANY, Fault.serverError())
                            .withProbability(0.05)
                            .times(3));
                case 5 -> rig.time.after(Duration.ofMillis(random.nextInt(30_000)), () -> build.runner.stop("a user"));
                default -> {}
            }
        }

        /** Follows every address in the environment, as DNS would resolve it. */
        private void verify(EnvironmentRig.Build build, String changed, String image) {
            if (rig.builds.stream()
                    .anyMatch(each -> each.namespace.equals(build.namespace) && each.number > build.number)) {
                return;
            }
            verified++;
            Set<String> expected = new TreeSet<>();
            calls.keySet().stream()
                    .filter(each -> reaches(each).contains(changed))
                    .forEach(expected::add);
            if (build.given.get("dependencies").equals("copy")) {
                List.copyOf(expected).forEach(each -> expected.addAll(reaches(each)));
            }
            Set<String> services = new TreeSet<>(expected);
            expected.forEach(each -> services.addAll(calls.get(each)));
            expect(
                    rig.names(Kind.DEPLOYMENT, build.namespace).equals(List.copyOf(expected)),
                    "the workloads " + expected);
            expect(rig.names(Kind.SERVICE, build.namespace).equals(List.copyOf(services)), "the Services " + services);
            List<String> images = new ArrayList<>();
            for (Pod pod : rig.server.list(Kind.POD, build.namespace, null)) {
                Container container = pod.getSpec().getContainers().get(0);
                images.add(container.getImage());
                String text = container.getEnv().stream().map(EnvVar::getValue).collect(Collectors.joining(" ")) + " "
                        + rig.server
                                .get(Kind.CONFIG_MAP, build.namespace, Workloads.label(pod, "app"))
                                .getData();
                ADDRESS.matcher(text).results().forEach(address -> {
                    String service = address.group(1);
                    boolean leaves = "shop".equals(address.group(2))
                            || rig.server
                                            .get(Kind.SERVICE, build.namespace, service)
                                            .getSpec()
                                            .getExternalName()
                                    != null;
                    expect(leaves != expected.contains(service), "another target for " + address.group());
                    expect(!leaves || !reaches(service).contains(changed), "no way to the base's " + changed);
                });
            }
            expect(
                    images.equals(expected.stream()
                            .map(each -> each.equals(changed) ? image : "shop/" + each + ":1")
                            .toList()),
                    "other images than " + images);
        }

        private void expect(boolean holds, String what) {
            if (!holds) {
                rig.violations.add("at " + rig.time.elapsed() + ", expected " + what);
            }
        }

        private Set<String> reaches(String service) {
            Set<String> reached = new TreeSet<>(Set.of(service));
            for (int i = 0; i < SERVICES; i++) {
                List.copyOf(reached).forEach(each -> reached.addAll(calls.get(each)));
            }
            return reached;
        }
    }
}
