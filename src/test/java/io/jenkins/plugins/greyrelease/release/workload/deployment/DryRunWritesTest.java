package io.jenkins.plugins.greyrelease.release.workload.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Admission policies that would stop a release halfway are detected before the release starts. */
class DryRunWritesTest {
    private static final String CLUSTER = "gd9-a";
    private final Rig rig = new Rig(163, CLUSTER).app("cart", 3).settled();

    @Test
    void aClusterWithoutSuchPoliciesHasNoProblems() {
        assertThat(problems(written -> written)).isEmpty();
        assertThat(rig.servers.get(CLUSTER).list(Kind.DEPLOYMENT, Rig.NS, null)).hasSize(1);
    }

    @Test
    void aPolicyThatMutatesTheCanaryDifferentlyIsReportedWithAFix() {
        assertThat(problems(written -> written instanceof Deployment deployment
                        ? new DeploymentBuilder(deployment)
                                .editSpec()
                                .editTemplate()
                                .editMetadata()
                                .addToAnnotations(
                                        "owner", deployment.getMetadata().getName())
                                .endMetadata()
                                .endTemplate()
                                .endSpec()
                                .build()
                        : written))
                .singleElement()
                .asString()
                .contains("metadata.annotations", "grey-release/track, operator: NotIn, values: [canary]");
    }

    @Test
    void parkedReplicaSetsSatisfyARequiredLabelPolicy() {
        assertThat(problems(written -> {
                    if (!written.getMetadata().getLabels().containsKey("app")) {
                        throw denied();
                    }
                    return written;
                }))
                .isEmpty();
    }

    @Test
    void aPolicyThatForbidsTheHandOverIsReported() {
        assertThat(problems(written -> {
                    if (!Map.of("app", "cart").entrySet().stream().allMatch(each -> each.getValue()
                            .equals(written.getMetadata().getLabels().get(each.getKey())))) {
                        throw denied();
                    }
                    return written;
                }))
                .singleElement()
                .asString()
                .contains(
                        "rejected the request to change the labels of replicaset/cart-",
                        "can adopt the new pods",
                        "app must be known");
    }

    private static KubeException denied() {
        return new KubeException(CLUSTER, "write", Reason.FORBIDDEN, 403, "the label app must be known");
    }

    private List<String> problems(UnaryOperator<HasMetadata> policy) {
        Deployment stable = rig.stable(CLUSTER, "cart");
        RolloutSettings settings = new RolloutSettings(
                "cart",
                Rig.NS,
                "x7f2k",
                1,
                false,
                stable.getSpec().getTemplate(),
                "",
                false,
                new SurgeLimits("1", "0"),
                Duration.ZERO,
                10,
                "",
                "",
                PodLimits.DEFAULT,
                Timing.DEFAULT,
                FailurePolicy.DEFAULT,
                TrafficPolicy.DEFAULT,
                WorkloadPolicy.DEFAULT,
                false);
        var future = new DryRunWrites(withPolicy(policy, rig.ports.get(CLUSTER)))
                .problems(stable, settings, 3, rig.servers.get(CLUSTER).list(Kind.REPLICA_SET, Rig.NS, null));
        rig.until(future::isDone);
        return future.join();
    }

    /** Wraps the cluster with an admission policy that can mutate or reject every write. */
    private static Cluster withPolicy(UnaryOperator<HasMetadata> policy, Cluster cluster) {
        return (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, arguments) -> {
                    try {
                        int last = arguments == null ? 0 : arguments.length - 2;
                        if (last > 0 && arguments[last] instanceof HasMetadata written) {
                            arguments[last] = policy.apply(written);
                        }
                        return method.invoke(cluster, arguments);
                    } catch (KubeException e) {
                        return CompletableFuture.failedFuture(e);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
