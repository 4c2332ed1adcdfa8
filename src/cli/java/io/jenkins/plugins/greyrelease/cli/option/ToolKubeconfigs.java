package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.kube.client.ClusterCredentials.KubeconfigFile;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Points Helm and scripts at the kubeconfig context that {@code grey} itself uses for a cluster.
 *
 * @param given the value of {@code --kubeconfig}
 * @param clusters the clusters that are reached through a kubeconfig, by name
 */
public record ToolKubeconfigs(Optional<Path> given, Map<String, KubeconfigFile> clusters) {
    public static final String VARIABLE = "KUBECONFIG";

    private static final String CONTEXT_FLAG = "--kube-context=";

    /** Returns the call with the kubeconfig and the context of its cluster. */
    public Programs.Call applyTo(Programs.Call call) {
        List<String> command = new ArrayList<>(call.command());
        Map<String, String> variables = new HashMap<>(call.variables());
        Map<String, String> files = new HashMap<>(call.files());
        given.ifPresent(file -> variables.put(VARIABLE, paths(List.of(file))));
        clusters.forEach((name, config) -> {
            int flag = call.command().indexOf(CONTEXT_FLAG + name);
            if (flag >= 0) {
                command.set(flag, CONTEXT_FLAG + config.context());
                variables.put(VARIABLE, paths(config.files()));
            } else if (call.isScript() && name.equals(variables.get("GREY_CLUSTER"))) {
                // The first file that sets the current context wins, so the user's own files need no change.
                files.put(
                        "kubeconfig",
                        Json.createObjectNode()
                                .put("apiVersion", "v1")
                                .put("kind", "Config")
                                .put("current-context", config.context())
                                .toString());
                variables.put(VARIABLE, Programs.FILES + "/kubeconfig" + File.pathSeparator + paths(config.files()));
            }
        });
        return new Programs.Call(command, call.isScript(), variables, files, call.timeout(), call.isWanted());
    }

    private static String paths(List<Path> files) {
        return files.stream()
                .map(file -> file.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
