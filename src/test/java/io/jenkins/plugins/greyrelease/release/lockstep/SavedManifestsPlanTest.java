package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.configMap;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.deployment;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.secret;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.release.SavedRelease;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A saved plan must not overwrite a change that was made in the cluster after the plan was reviewed. */
class SavedManifestsPlanTest {
    private static final String MODIFIED = A + ": these objects have been modified in the cluster: ";

    private final ManifestsRig shop = new ManifestsRig(1, A);
    private final Rig rig = shop.rig;
    private String file;

    @BeforeEach
    void savePlan() {
        shop.put(secret("db", "old-horse"))
                .put(configMap("limits", "rate: low"))
                .install();
        shop.put(configMap("settings-2", "level: debug"))
                .put(deployment("worker", 2, "v2", "settings-2"))
                .put(secret("db", "new-horse"))
                .put(service("cart", "port: 81, targetPort: http"));
        file = save();
    }

    private String save() {
        return SavedRelease.of("canaryBatch", Map.of(), shop.specs(false).build(), forecast())
                .write();
    }

    private ReleaseForecast forecast() {
        CompletableFuture<ReleaseForecast> forecast = ReleaseForecast.of(
                ReleaseForecast.context(
                        rig.settled().fleet(new ControllerProcess()),
                        Registries.NONE,
                        rig.time,
                        rig.ids(),
                        Extensions.INCLUDED),
                shop.specs(false).build());
        rig.until(forecast::isDone);
        assertThat(forecast.join().problems()).isEmpty();
        return forecast.join();
    }

    private List<String> differences() {
        ReleaseForecast now = forecast();
        return SavedRelease.read("plan.json", file).differences(now.plan().orElseThrow(), now.running());
    }

    @Test
    void changesThatTheReleaseWouldKeepAreAccepted() {
        shop.edit(A, Kind.SERVICE, "cart", "{'metadata': {'labels': {'owner': 'shop'}}}");
        shop.edit(A, Kind.CONFIG_MAP, "neighbour", "{'data': {'level': 'error'}}");

        assertThat(differences()).isEmpty();
    }

    @Test
    void anEditOfAnObjectThatThePlanDoesNotChangeIsReported() {
        shop.edit(A, Kind.CONFIG_MAP, "limits", "{'data': {'rate': 'high'}}");

        assertThat(differences()).containsExactly(MODIFIED + "configmap/limits");
    }

    @Test
    void anEditOfAFieldThatThePlanChangesIsReported() {
        shop.edit(A, Kind.SERVICE, "cart", "{'spec': {'ports': [{'port': 82, 'targetPort': 'http'}]}}");

        assertThat(differences()).containsExactly(MODIFIED + "service/cart");
    }

    @Test
    void aNewPodTemplateOfAnotherDeploymentIsReported() {
        shop.edit(A, Kind.DEPLOYMENT, "worker", "{'spec': {'template': {'metadata': {'labels': {'fix': 'one'}}}}}");

        assertThat(differences()).containsExactly(MODIFIED + "deployment/worker");
    }

    @Test
    void theFileDoesNotDependOnTheValuesOfSecrets() {
        shop.edit(A, Kind.SECRET, "db", "{'data': {'password': 'b3RoZXI='}}");
        shop.put(secret("db", "another-horse"));

        assertThat(save()).contains("secret/db").isEqualTo(file);
    }
}
