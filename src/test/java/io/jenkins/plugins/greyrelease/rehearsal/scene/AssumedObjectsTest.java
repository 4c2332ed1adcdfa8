package io.jenkins.plugins.greyrelease.rehearsal.scene;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AssumedObjectsTest {
    private static final String APP = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cart}
        spec:
          replicas: 2
          selector: {matchLabels: {app: cart}}
          template:
            metadata: {labels: {app: cart}}
            spec:
              serviceAccountName: cart
              priorityClassName: high
              readinessGates: [{conditionType: target-health.elbv2.k8s.aws/cart}]
              volumes:
                - {name: data, persistentVolumeClaim: {claimName: data}}
                - {name: settings, configMap: {name: settings}}
                - {name: extra, secret: {secretName: extra, optional: true}}
              containers:
                - name: cart
                  image: cart:1
                  env:
                    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
                    - {name: USER, valueFrom: {secretKeyRef: {name: db, key: user}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: settings}
        """;

    private final VirtualTime time = new VirtualTime();
    private final SimulatedCluster cluster =
            new SimulatedCluster(ClusterSpec.simulated("a"), time, new SplittableRandom(1));

    @Test
    void missingObjectsAreAssumedUntilTheyAreDeleted() {
        Manifests manifests = Manifests.parse("cart.yaml", APP, "shop");
        AssumedObjects assumed = AssumedObjects.of(manifests, List.of());

        assertThat(assumed.names())
                .containsExactly(
                        "serviceaccount/cart in shop",
                        "priorityclass/high",
                        "secret/db in shop",
                        "persistentvolumeclaim/data in shop (ReadWriteMany)",
                        "a load balancer that sets target-health.elbv2.k8s.aws/cart");
        assumed.createIn(cluster);
        cluster.apply(manifests);
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.settled()).isTrue();

        cluster.server().delete("kubectl", Kind.SECRET, "shop", "db", DeleteOptions.BACKGROUND);
        cluster.server().scale("kubectl", Kind.DEPLOYMENT, "shop", "cart", 3);
        time.advance(Duration.ofMinutes(5));
        assertThat(cluster.settled()).isFalse();
    }
}
