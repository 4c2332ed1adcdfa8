package io.jenkins.plugins.greyrelease.step.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.simulator.apiserver.Rbac;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the update, the expiry and the deletion of environments. */
class EnvironmentLifeTest {
    private final EnvironmentRig rig = new EnvironmentRig(1, 2)
            .base(Shop.app("web", "CART=cart:80") + Shop.app("cart", "DB=db:80") + Shop.app("db"));

    @AfterEach
    void invariantsHold() {
        assertThat(rig.violations).isEmpty();
    }

    @Test
    void theNextBuildSwitchesBetweenCopiesAndSharedServices() {
        String namespace = kept("cart=shop/cart:2");
        assertThat(rig.names(Kind.SERVICE, namespace)).containsExactly("cart", "db", "web");

        kept("web=shop/web:2");
        assertThat(rig.names(Kind.DEPLOYMENT, namespace)).containsExactly("web");
        assertThat(rig.names(Kind.SERVICE, namespace)).containsExactly("cart", "web");
        assertThat(rig.server.get(Kind.SERVICE, namespace, "cart").getSpec().getType())
                .isEqualTo("ExternalName");

        kept("cart=shop/cart:2");
        assertThat(rig.server.get(Kind.SERVICE, namespace, "cart").getSpec().getType())
                .isEqualTo("ClusterIP");
    }

    @Test
    void aBuildThatReusesTheTagRestartsOnlyTheChangedWorkload() {
        String namespace = kept("cart=shop/cart:branch");
        List<String> before = rig.names(Kind.POD, namespace);

        kept("cart=shop/cart:branch");

        assertThat(rig.names(Kind.POD, namespace))
                .hasSize(2)
                .filteredOn(before::contains)
                .singleElement()
                .asString()
                .startsWith("web-");
    }

    @Test
    void anOlderBuildLeavesTheEnvironmentToTheNewerBuild() {
        EnvironmentRig.Build older = rig.build("images", "cart=shop/cart:2").ready();
        EnvironmentRig.Build newer = rig.build("images", "cart=shop/cart:3").ready();

        StepOutcome end = older.pass();

        assertThat(end.status()).isEqualTo(Status.ABORTED);
        assertThat(end.message()).contains("taken over by run shop/ci#2");
        assertThat(newer.pass().status()).isEqualTo(Status.SUCCESS);
    }

    @Test
    void aBuildWaitsUntilThePreviousNamespaceIsGone() {
        rig.build("images", "cart=shop/cart:2").ready().pass();
        assertThat(rig.await(environments().list())).singleElement().matches(Environment::isTerminating);

        assertThat(rig.build("images", "cart=shop/cart:3").ready().pass().status())
                .isEqualTo(Status.SUCCESS);
    }

    @Test
    void anEnvironmentExpiresOnlyAfterItsBuildHasDied() {
        EnvironmentRig.Build build = rig.build("images", "cart=shop/cart:2").ready();
        rig.time.advance(Duration.ofHours(2));
        assertThat(rig.await(environments().deleteExpired())).isEmpty();

        build.process.die();
        rig.time.advance(EnvironmentHold.LIFETIME.plusMinutes(1));

        assertThat(rig.await(environments().deleteExpired())).hasSize(1);
    }

    @Test
    void theCleanupSparesAnEnvironmentThatABuildHasJustTakenOver() {
        kept("cart=shop/cart:2");
        rig.time.advance(Duration.ofHours(2));
        List<Environment> expired = rig.await(environments().expired());
        rig.build("images", "cart=shop/cart:3").ready();

        assertThat(expired).hasSize(1);
        assertThat(rig.await(environments().deleteUnchanged(expired))).isEmpty();
    }

    @Test
    void aForeignNamespaceWithTheSameNameIsLeftAlone() {
        EnvironmentRig.Build build = rig.build("images", "cart=shop/cart:2");
        HasMetadata foreign = rig.namespace(build.namespace, Map.of());

        StepOutcome end = rig.await(build.start().outcome);

        assertThat(end.message()).contains("did not create it");
        assertThat(rig.server.get(Kind.NAMESPACE, null, build.namespace)).isEqualTo(foreign);
    }

    @Test
    void theClusterHasALimitOfEnvironments() {
        rig.build("images", "cart=shop/cart:2", "branch", "a").ready();
        rig.build("images", "cart=shop/cart:2", "branch", "b").ready();

        StepOutcome end =
                rig.await(rig.build("images", "cart=shop/cart:2", "branch", "c").start().outcome);

        assertThat(end.status()).isEqualTo(Status.REFUSED);
        assertThat(end.message()).contains("limit of 2 environments");
    }

    @Test
    void aTimeoutNamesTheReasonAndRemovesTheEnvironment() {
        EnvironmentRig.Build build =
                rig.build("timeout", "1m").with(Shop.deployment("cart", "resources: {requests: {cpu: '5'}}"));

        StepOutcome end = rig.await(build.start().outcome);

        assertThat(end.status()).isEqualTo(Status.FAILURE);
        assertThat(end.message()).contains("deployment/cart is not ready", "exceeded quota");
        rig.until(() -> rig.names(Kind.NAMESPACE, null).equals(List.of("shop")));
    }

    @Test
    void buildsCannotDisplaceTheHistoryOfTheBase() {
        AppActionLog.Entry other =
                new AppActionLog.Entry(rig.time.now(), "alice", Message.of("deed.other", "isolated a pod"));
        rig.await(AppActionLog.add(rig.cluster.port(), "shop", "cart", other));

        IntStream.range(0, 15).forEach(i -> kept("cart=shop/cart:" + i));

        String history = rig.server
                .get(Kind.CONFIG_MAP, "shop", "grey-release-cart")
                .getData()
                .toString();
        assertThat(history).contains("isolated a pod");
        assertThat(history.lines().filter(line -> line.contains("deed.test-environment")))
                .hasSize(EnvironmentHistory.MAX_ENTRIES);
    }

    @Test
    void theRoleHasExactlyTheNeededPermissions() {
        String all = Shop.object("v1", "Secret", "key", "stringData: {a: b}")
                + Shop.app("cart", "DB=db:80")
                + Shop.object("v1", "ConfigMap", "settings", "data: {}")
                + Shop.object("v1", "ServiceAccount", "cart", "")
                + Shop.object("v1", "PersistentVolumeClaim", "data", Shop.claim(""))
                + Shop.statefulSet("store")
                + Shop.job("seed", 1);
        rig.base(Shop.policy("open", "podSelector: {}, ingress: [{}]"));
        GrantedRole role = new GrantedRole(Role.TEST_ENVIRONMENTS.file()).in(rig.server, Rbac.ANY);

        EnvironmentRig.Build restarted = rig.build("keep", "1h").with(all).start();
        rig.until(() -> !rig.names(Kind.JOB, restarted.namespace).isEmpty());
        restarted.process.die();
        assertThat(restarted.ready().pass().status()).isEqualTo(Status.SUCCESS);
        rig.server.delete(EnvironmentRig.USER, Kind.NETWORK_POLICY, "shop", "open", DeleteOptions.BACKGROUND);
        assertThat(rig.build("images", "web=shop/web:2").ready().pass().status())
                .isEqualTo(Status.SUCCESS);

        role.assertAllPermissionsUsed();
    }

    private String kept(String images) {
        EnvironmentRig.Build build = rig.build("images", images, "keep", "1h").ready();
        assertThat(build.pass().status()).isEqualTo(Status.SUCCESS);
        return build.namespace;
    }

    private Environments environments() {
        return rig.environments(rig.cluster.port());
    }
}
