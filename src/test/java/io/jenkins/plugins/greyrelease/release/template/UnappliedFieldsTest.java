package io.jenkins.plugins.greyrelease.release.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.manifest.NewDeployment;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnappliedFieldsTest {
    private static final Autoscalers NONE = new Autoscalers.None();

    @Test
    void differencesOutsideTheTemplateAreListedWithAPatchCommand() {
        Deployment live = deployment("labels: {app: cart, tier: web}", """
            replicas: 2
              revisionHistoryLimit: 10
              progressDeadlineSeconds: 600
              strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}\
            """);
        Deployment file = deployment("labels: {app: cart, team: shop}", """
            replicas: 4
              minReadySeconds: 0
              progressDeadlineSeconds: 600
              strategy: {rollingUpdate: {maxSurge: 1}}\
            """);

        UnappliedFields unapplied =
                UnappliedFields.of(new Change.Manifest("cart.yaml", file, Optional.empty()), live, 2, NONE);

        assertThat(unapplied.differences())
                .containsExactlyInAnyOrder(
                        "replicas 4 instead of 2",
                        "strategy.rollingUpdate.maxSurge 1 instead of 25%",
                        "label team shop");
        assertThat(unapplied.commands())
                .containsExactly("kubectl patch deployment cart --namespace shop --type merge --patch"
                        + " '{\"spec\":{\"replicas\":4,\"strategy\":{\"rollingUpdate\":{\"maxSurge\":1}}},"
                        + "\"metadata\":{\"labels\":{\"team\":\"shop\"}}}'");
    }

    @Test
    void changingTheStrategyTypeRemovesTheOldStrategysFields() {
        Deployment live =
                deployment("", "strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}");
        Deployment file = deployment("", "strategy: {type: Recreate}");
        assertThat(UnappliedFields.of(new Change.Manifest("cart.yaml", file, Optional.empty()), live, 1, NONE)
                        .commands())
                .containsExactly("kubectl patch deployment cart --namespace shop --type merge --patch"
                        + " '{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}'");
    }

    @Test
    void annotationValuesAreReadFromTheFileAndNotShown() {
        Deployment file = deployment("annotations: {example.com/login: 's3cret'}", "replicas: 1");
        UnappliedFields unapplied = UnappliedFields.of(
                new Change.Manifest("it's.yaml", file, Optional.empty()), deployment("", "replicas: 1"), 1, NONE);
        assertThat(unapplied.differences()).containsExactly("annotation example.com/login");
        assertThat(unapplied.commands())
                .containsExactly("kubectl annotate deployment cart --namespace shop --overwrite"
                        + " example.com/login=\"$(kubectl create --dry-run=client --filename 'it'\\''s.yaml'"
                        + " --output go-template='{{if eq .kind \"Deployment\"}}{{if eq .metadata.name \"cart\"}}"
                        + "{{index .metadata.annotations \"example.com/login\"}}{{end}}{{end}}')\"");
    }

    @Test
    void replicasAreIgnoredWhenAnAutoscalerOwnsThem() {
        Deployment file = deployment("", "replicas: 4");
        Deployment live = deployment("", "replicas: 2");
        Autoscalers conflict = new Autoscalers.Conflict(List.of("two of them"));
        assertThat(UnappliedFields.of(new Change.Manifest("cart.yaml", file, Optional.empty()), live, 2, conflict))
                .isEqualTo(UnappliedFields.NOTHING);
    }

    private static Deployment deployment(String metadata, String spec) {
        return (Deployment)
                NewDeployment.read("cart.yaml", """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: cart
              %s
            spec:
              %s
              selector: {matchLabels: {app: cart}}
              template:
                metadata: {labels: {app: cart}}
                spec: {containers: [{name: cart, image: 'cart:1'}]}
            """.formatted(metadata, spec), "shop", WorkloadKind.DEPLOYMENT, "cart");
    }
}
