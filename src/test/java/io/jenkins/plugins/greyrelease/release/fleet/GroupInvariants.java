package io.jenkins.plugins.greyrelease.release.fleet;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the order of a release group from {@code v1} to {@code v2}, using only what the API servers store.
 *
 * <ul>
 *   <li>No new pod starts before all members are locked in all clusters.
 *   <li>No new pod starts while a member of an earlier stage has an old pod in any cluster.
 *   <li>No member gets its old version back in a cluster in which a later stage has new pods.
 * </ul>
 */
final class GroupInvariants {

    private final Map<String, ApiServer> servers;
    private final List<List<String>> stages;
    private final Consumer<String> violations;
    private boolean hasStarted;
    private boolean stopped;

    GroupInvariants(Map<String, ApiServer> servers, List<List<String>> stages, Consumer<String> violations) {
        this.servers = servers;
        this.stages = stages;
        this.violations = violations;
        servers.values()
                .forEach(server -> server.observe(change -> {
                    if (!stopped
                            && change.who().equals(ReleaseLabels.MANAGER)
                            && change.after() instanceof Deployment after
                            && change.before() instanceof Deployment before
                            && Workloads.label(after, ReleaseLabels.TRACK).equals("canary")
                            && after.getSpec().getReplicas() > before.getSpec().getReplicas()) {
                        onCanaryGrowth(
                                server,
                                PodImages.of(after.getSpec().getTemplate()).get(0));
                    }
                }));
    }

    void stop() {
        stopped = true;
    }

    private void onCanaryGrowth(ApiServer server, String image) {
        String app = image.replaceFirst(":.*", "");
        int stage = IntStream.range(0, stages.size())
                .filter(index -> stages.get(index).contains(app))
                .findFirst()
                .orElseThrow();
        if (image.endsWith(":v1")) {
            members(stage + 1, stages.size())
                    .filter(later -> runs(server, later + ":v2"))
                    .forEach(later -> violations.accept(server.cluster() + ": " + app + " rolls back before " + later));
            return;
        }
        for (ApiServer each : servers.values()) {
            members(0, stage)
                    .filter(earlier -> runs(each, earlier + ":v1"))
                    .forEach(earlier ->
                            violations.accept(app + " starts while " + earlier + " is old in " + each.cluster()));
            members(0, stages.size())
                    .filter(member -> !hasStarted
                            && Workloads.label(each.get(Kind.DEPLOYMENT, Rig.NS, member), ReleaseLabels.RELEASE)
                                    .isEmpty())
                    .forEach(member ->
                            violations.accept(app + " starts while " + member + " is unlocked in " + each.cluster()));
        }
        hasStarted = true;
    }

    private Stream<String> members(int fromStage, int toStage) {
        return stages.subList(fromStage, toStage).stream().flatMap(List::stream);
    }

    private static boolean runs(ApiServer server, String image) {
        return server.list(Kind.POD, Rig.NS, null).stream()
                .anyMatch(pod -> pod.getMetadata().getDeletionTimestamp() == null
                        && pod.getSpec().getContainers().get(0).getImage().equals(image));
    }
}
