package io.jenkins.plugins.greyrelease.deploy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Renders a chart with {@code helm template}, without hooks and without access to any cluster. */
public record ChartRenderer(Programs programs) {

    /** The variables that leave Helm no means to find a cluster or its credentials. */
    private static final Map<String, String> NO_CLUSTER = Map.of(
            "KUBECONFIG", Programs.FILES + "/none",
            "HELM_KUBEAPISERVER", "",
            "HELM_KUBETOKEN", "",
            "KUBERNETES_SERVICE_HOST", "",
            "HELM_DRIVER", "",
            "HELM_DEBUG", "false");

    /** @return a future that fails with a {@link DeployException} */
    public CompletableFuture<List<HasMetadata>> render(HelmChart chart, String namespace, KubernetesVersion version) {
        return programs.run(call(chart, namespace, version, Map.of()))
                .thenApply(exit -> ChartObjects.parse(ProgramDeployer.output(exit), namespace));
    }

    /** @param files temporary files to which the chart's {@code values} can refer */
    public static Programs.Call call(
            HelmChart chart, String namespace, KubernetesVersion version, Map<String, String> files) {
        List<String> command = new ArrayList<>(List.of("helm", "template"));
        command.addAll(chart.arguments());
        command.addAll(List.of(
                "--namespace=" + namespace,
                "--no-hooks",
                "--skip-tests",
                "--kube-version=" + (version.isInRange() ? version : KubernetesVersion.NEWEST) + ".0"));
        return new Programs.Call(command, false, NO_CLUSTER, files, chart.timeout(), () -> true);
    }
}
