package io.jenkins.plugins.greyrelease.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows the advice in each rejection message, and verifies that the release then starts. Commands and arguments are
 * taken literally from the message.
 */
class AdviceTest {
    private static final String CLUSTER = "gd9-a";
    private static final Pattern PATCH =
            Pattern.compile("kubectl patch (?:deployment/|deployment )(\\S+) -n (\\S+) -p '([^']+)'");
    private static final Pattern RESUME = Pattern.compile("kubectl rollout resume deployment/(\\S+) -n ([\\w-]+)");

    /**
     * A rejection scenario.
     *
     * @param before customizes the app's Deployment
     * @param around creates the other objects in the cluster
     * @param given release arguments in addition to app, image and batches
     * @param advice text that the rejection must contain
     * @param deed carries out the advice. Needed only if the advice is something other than passing an argument or
     *     running a command
     */
    private record Refusal(
            String name,
            UnaryOperator<DeploymentBuilder> before,
            Consumer<Rig> around,
            Map<String, Object> given,
            String advice,
            Consumer<Rig> deed) {

        @Override
        public String toString() {
            return name + ": " + advice;
        }

        static Refusal of(String name, UnaryOperator<DeploymentBuilder> before) {
            return new Refusal(name, before, rig -> {}, Map.of(), "", null);
        }

        Refusal with(Consumer<Rig> what) {
            return new Refusal(name, before, what, given, advice, deed);
        }

        Refusal given(String argument, Object value) {
            return new Refusal(name, before, around, Map.of(argument, value), advice, deed);
        }

        Refusal advises(String expectedAdvice) {
            return new Refusal(name, before, around, given, expectedAdvice, null);
        }

        Refusal withAdvice(String expectedAdvice, Consumer<Rig> done) {
            return new Refusal(name, before, around, given, expectedAdvice, done);
        }
    }

    private static UnaryOperator<DeploymentBuilder> strategy(int surge, int unavailable) {
        return app -> app.editSpec()
                .withNewStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withMaxSurge(new IntOrString(surge))
                .withMaxUnavailable(new IntOrString(unavailable))
                .endRollingUpdate()
                .endStrategy()
                .endSpec();
    }

    private static Consumer<Rig> scaled(int max) {
        return rig -> rig.servers.get(CLUSTER).create(Rig.OWNER, Kind.HPA, Scalers.hpa("cart", 4, max));
    }

    private static void quota(Rig rig, int pods) {
        rig.servers
                .get(CLUSTER)
                .create(
                        Rig.OWNER,
                        Kind.RESOURCE_QUOTA,
                        new ResourceQuotaBuilder()
                                .withNewMetadata()
                                .withName("small")
                                .withNamespace(Rig.NS)
                                .endMetadata()
                                .withNewSpec()
                                .addToHard("pods", new Quantity(String.valueOf(pods)))
                                .endSpec()
                                .build());
    }

    private static void claim(Rig rig, String name, String mode) {
        rig.servers
                .get(CLUSTER)
                .create(
                        Rig.OWNER,
                        Kind.PVC,
                        new PersistentVolumeClaimBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .withNamespace(Rig.NS)
                                .endMetadata()
                                .withNewSpec()
                                .withAccessModes(mode)
                                .endSpec()
                                .build());
    }

    private static DeploymentBuilder mounted(DeploymentBuilder app, String claim) {
        return app.editSpec()
                .editTemplate()
                .editSpec()
                .withVolumes(List.of())
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim(claim, false)
                .endVolume()
                .endSpec()
                .endTemplate()
                .endSpec();
    }

    private static DeploymentBuilder withSidecar(DeploymentBuilder app, String name, String image) {
        return app.editSpec()
                .editTemplate()
                .editSpec()
                .addNewContainer()
                .withName(name)
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec();
    }

    private static Stream<Refusal> refusals() {
        Refusal still = Refusal.of("no pod could be replaced", strategy(0, 1)).given("maxUnavailable", "5%");
        Refusal whole =
                Refusal.of("an autoscaled app without surge", strategy(0, 1)).with(scaled(20));
        Refusal most =
                Refusal.of("an autoscaler at its maximum", strategy(1, 0)).with(scaled(4));
        Refusal slow =
                Refusal.of("pods that must be ready for long", app -> app).given("minReadySeconds", "15m");
        Refusal room = Refusal.of("a quota", strategy(4, 0)).with(rig -> quota(rig, 6));
        Refusal twice = Refusal.of("a quota for twice the pods", strategy(1, 0))
                .with(rig -> quota(rig, 6))
                .given("capacity", "surge");
        Refusal two = Refusal.of("two images", app -> withSidecar(app, "proxy", "proxy:v1"))
                .given("image", "another:v2");
        Stream<Refusal> arguments = Stream.of(
                still.advises("'maxUnavailable' or 'maxSurge' to 1"),
                still.advises("'maxSurge' to 1"),
                whole.advises("'maxSurge' to 1"),
                whole.advises("'capacity' to 'replace'"),
                most.advises("'capacity' to 'replace', 'maxSurge' to 0 and 'maxUnavailable' to 1"),
                most.withAdvice("Raise the autoscaler's maximum", rig -> edit(rig, 8)),
                slow.advises("kubectl patch"),
                Refusal.of("pods that the owner wants ready for long", app -> app.editSpec()
                                .withMinReadySeconds(900)
                                .withProgressDeadlineSeconds(1500)
                                .endSpec())
                        .advises("Set 'progressDeadline' to 25m"),
                slow.withAdvice("Lower 'minReadySeconds'", rig -> {}),
                room.withAdvice("lower 'maxSurge'", rig -> {}),
                room.withAdvice("Raise the quota", AdviceTest::raise),
                twice.advises("'capacity' to 'replace'"),
                two.withAdvice("Set 'container'", rig -> {}));
        return Stream.concat(arguments, fixedInCluster());
    }

    /** Rejections that the user resolves by changing something in the cluster, not by changing the step's arguments. */
    private static Stream<Refusal> fixedInCluster() {
        return Stream.of(
                Refusal.of("Recreate", app -> app.editSpec()
                                .withNewStrategy()
                                .withType("Recreate")
                                .endStrategy()
                                .endSpec())
                        .advises("kubectl patch"),
                Refusal.of("paused", app -> app.editSpec().withPaused(true).endSpec())
                        .advises("kubectl rollout resume"),
                Refusal.of("Argo CD", app -> app.editMetadata()
                                .addToLabels("argocd.argoproj.io/instance", "shop")
                                .endMetadata())
                        .advises("'gitops' to 'handled'"),
                Refusal.of("a volume for one node", app -> mounted(app, "one"))
                        .with(rig -> claim(rig, "one", "ReadWriteOnce"))
                        .withAdvice("use a ReadWriteMany volume", rig -> {
                            claim(rig, "many", "ReadWriteMany");
                            rig.edit(CLUSTER, "cart", app -> mounted(app, "many"));
                        }),
                Refusal.of("a vertical autoscaler", app -> app)
                        .with(rig -> rig.servers.get(CLUSTER).create(Rig.OWNER, Kind.VPA, Scalers.vpa("cart", "Auto")))
                        .withAdvice("Set its updateMode to 'Off' or 'Initial'", rig -> {
                            var server = rig.servers.get(CLUSTER);
                            server.patch(
                                    Rig.OWNER,
                                    Kind.VPA,
                                    Rig.NS,
                                    "cart",
                                    Patch.merge("{\"spec\":{\"updatePolicy\":{\"updateMode\":\"Initial\"}}}"));
                        }),
                Refusal.of("two autoscalers", app -> app)
                        .with(rig -> {
                            scaled(20).accept(rig);
                            rig.servers.get(CLUSTER).create(Rig.OWNER, Kind.HPA, second());
                        })
                        .withAdvice("Keep only one of them", rig -> rig.servers
                                .get(CLUSTER)
                                .delete(Rig.OWNER, Kind.HPA, Rig.NS, "second", DeleteOptions.BACKGROUND)),
                Refusal.of("another Deployment's pods", app -> app)
                        .with(rig -> rig.servers.get(CLUSTER).create(Rig.OWNER, Kind.DEPLOYMENT, other("cart")))
                        .withAdvice("Give the Deployments distinct selectors", rig -> {
                            rig.servers
                                    .get(CLUSTER)
                                    .delete(Rig.OWNER, Kind.DEPLOYMENT, Rig.NS, "other", DeleteOptions.BACKGROUND);
                            rig.time.advance(java.time.Duration.ofMinutes(1));
                            rig.servers.get(CLUSTER).create(Rig.OWNER, Kind.DEPLOYMENT, other("other"));
                        }));
    }

    private static Deployment other(String label) {
        Deployment like = Rig.deployment(label, 1, "other:v1");
        return new DeploymentBuilder(like)
                .editMetadata()
                .withName("other")
                .endMetadata()
                .build();
    }

    private static io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler second() {
        return Scalers.hpa("cart", 4, 20)
                .edit()
                .editMetadata()
                .withName("second")
                .endMetadata()
                .build();
    }

    private static void edit(Rig rig, int max) {
        var server = rig.servers.get(CLUSTER);
        server.update(
                Rig.OWNER,
                Kind.HPA,
                server.get(Kind.HPA, Rig.NS, "cart")
                        .edit()
                        .editSpec()
                        .withMaxReplicas(max)
                        .endSpec()
                        .build());
    }

    private static void raise(Rig rig) {
        var server = rig.servers.get(CLUSTER);
        server.update(
                Rig.OWNER,
                Kind.RESOURCE_QUOTA,
                server.get(Kind.RESOURCE_QUOTA, Rig.NS, "small")
                        .edit()
                        .editSpec()
                        .addToHard("pods", new Quantity("20"))
                        .endSpec()
                        .build());
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void releaseStartsAfterFollowingAdvice(Refusal refusal) {
        Rig rig = new Rig(17, CLUSTER);
        rig.maxUnavailable = "1";
        rig.app(
                CLUSTER,
                refusal.before()
                        .apply(new DeploymentBuilder(Rig.deployment("cart", 4, "cart:v1")))
                        .build());
        refusal.around().accept(rig);
        rig.settled();
        Map<String, Object> given = new TreeMap<>(Map.of("app", "cart", "namespace", Rig.NS, "image", "cart:v2"));
        given.put("batches", List.of(1, "rest"));
        given.putAll(refusal.given());

        ReleaseResult refused = rig.end(rig.start(AdvisedArguments.spec(CLUSTER, given)));
        assertThat(refused.outcome()).as(rig::tail).isEqualTo(Outcome.REFUSED);
        assertThat(refused.reason()).contains(refusal.advice());
        follow(refusal, refused.reason(), rig, given);
        rig.settled();

        rig.judge = batch -> new CompletableFuture<>();
        Release started = rig.start(AdvisedArguments.spec(CLUSTER, given));
        rig.until(() -> started.result().isDone() || rig.hasLogged("BATCH_REACHED gd9-a batch 1"));
        assertThat(started.result()).as(rig::tail).isNotDone();
    }

    private static void follow(Refusal refusal, String reason, Rig rig, Map<String, Object> given) {
        Matcher smaller = Pattern.compile("[Ll]ower '(\\w+)'").matcher(refusal.advice());
        if (refusal.deed() != null && smaller.find()) {
            given.put(smaller.group(1), smaller.group(1).equals("maxSurge") ? 1 : "5s");
        } else if (refusal.advice().equals("Set 'container'")) {
            given.put("container", "server");
        } else if (refusal.deed() != null) {
            refusal.deed().accept(rig);
        } else if (refusal.advice().startsWith("kubectl")) {
            run(reason, rig);
            int more = reason.indexOf(" and also set ");
            AdvisedArguments.parseInto(more < 0 ? "" : reason.substring(more), given);
        } else {
            AdvisedArguments.parseInto(refusal.advice(), given);
        }
    }

    /** Executes the kubectl command in the rejection message. */
    private static void run(String reason, Rig rig) {
        Matcher patch = PATCH.matcher(reason);
        Matcher resume = RESUME.matcher(reason);
        boolean patches = patch.find();
        assertThat(patches || resume.find()).as(reason).isTrue();
        Matcher command = patches ? patch : resume;
        String body = patches ? patch.group(3) : "{\"spec\":{\"paused\":null}}";
        rig.servers
                .get(CLUSTER)
                .patch(
                        Rig.OWNER,
                        Kind.DEPLOYMENT,
                        command.group(2),
                        command.group(1),
                        new Patch(Patch.Type.STRATEGIC, body));
    }
}
