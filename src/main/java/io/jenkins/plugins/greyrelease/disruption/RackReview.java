package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.disruption.CrowdedApp.Missing;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The impact of a single rack failure on a cluster's apps.
 *
 * @param racks the number of nodes in each rack
 * @param unlabelled the nodes without the rack label
 * @param others the keys of other labels that might identify a rack, taken from the nodes without the rack label
 * @param apps the number of apps reviewed; only apps with at least two pods are reviewed
 * @param crowded the apps with too many pods on one rack
 * @param single the apps with one pod, which cannot survive the failure of their rack
 */
public record RackReview(
        Map<String, Integer> racks,
        List<String> unlabelled,
        Set<String> others,
        int apps,
        List<CrowdedApp> crowded,
        List<String> single) {
    /**
     * Matches the app names (see {@link PodOwners#app}) that are exempt from spreading across racks. These are the apps
     * of DaemonSet pods, Job pods, static pods and pods without a controller.
     */
    private static final Pattern NOT_SPREAD = Pattern.compile("[^/]+/(DaemonSet|Job|Node|Pod)/.*");

    private static final Pattern RACK_LIKE_LABEL = Pattern.compile("(?i).*(rack|zone).*");

    public RackReview {
        racks = new TreeMap<>(racks);
        unlabelled = List.copyOf(unlabelled);
        others = new TreeSet<>(others);
        crowded = List.copyOf(crowded);
        single = List.copyOf(single);
    }

    /** The objects read from a cluster. */
    public record Objects(List<Node> nodes, List<Pod> pods, List<Deployment> deployments, List<ReplicaSet> sets) {
        public Objects {
            nodes = List.copyOf(nodes);
            pods = List.copyOf(pods);
            deployments = List.copyOf(deployments);
            sets = List.copyOf(sets);
        }

        /** Returns a copy with these Deployments. */
        public Objects with(List<Deployment> more) {
            return new Objects(nodes, pods, more, sets);
        }

        /** Returns a copy with these ReplicaSets. */
        public Objects owned(List<ReplicaSet> more) {
            return new Objects(nodes, pods, deployments, more);
        }
    }

    /**
     * Reviews the distribution of pods over racks.
     *
     * @param label the node label that identifies the rack
     * @param share the maximum percentage of an app's pods on one rack
     */
    public static RackReview of(Objects objects, String label, int share) {
        Map<String, Node> nodes = new TreeMap<>();
        Map<String, Integer> racks = new TreeMap<>();
        List<String> unlabelled = new ArrayList<>();
        Set<String> others = new TreeSet<>();
        for (Node node : objects.nodes()) {
            nodes.put(node.getMetadata().getName(), node);
            rack(node, label).ifPresentOrElse(rack -> racks.merge(rack, 1, Integer::sum), () -> {
                unlabelled.add(node.getMetadata().getName());
                labels(node).keySet().stream()
                        .filter(key -> RACK_LIKE_LABEL.matcher(key).matches())
                        .forEach(others::add);
            });
        }
        Map<String, Deployment> deployments = new TreeMap<>();
        objects.deployments()
                .forEach(each -> deployments.put(
                        each.getMetadata().getNamespace() + "/"
                                + each.getMetadata().getName(),
                        each));
        PodOwners owners = new PodOwners(deployments, objects.sets());
        Map<String, List<Pod>> apps = new TreeMap<>();
        objects.pods().stream()
                .filter(pod -> !DrainedPods.node(pod).isEmpty() && PodState.active(pod))
                .forEach(pod -> apps.computeIfAbsent(owners.app(pod), app -> new ArrayList<>())
                        .add(pod));
        apps.keySet().removeIf(app -> NOT_SPREAD.matcher(app).matches() || JenkinsAgents.isAgentGroup(app));
        List<String> single = apps.entrySet().stream()
                .filter(each -> each.getValue().size() == 1)
                .map(Map.Entry::getKey)
                .toList();
        apps.keySet().removeAll(single);
        List<CrowdedApp> crowded = new ArrayList<>();
        apps.forEach((app, pods) -> crowded(
                        app, pods, Optional.ofNullable(deployments.get(app)), new Context(nodes, label, share))
                .ifPresent(crowded::add));
        return new RackReview(racks, unlabelled, others, apps.size(), crowded, single);
    }

    /** The nodes and the review's parameters. */
    private record Context(Map<String, Node> nodes, String label, int share) {}

    private static Optional<String> rack(Node node, String label) {
        return Optional.ofNullable(labels(node).get(label)).filter(rack -> !rack.isEmpty());
    }

    private static Map<String, String> labels(Node node) {
        return Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
    }

    private static Optional<CrowdedApp> crowded(
            String app, List<Pod> pods, Optional<Deployment> deployment, Context context) {
        Map<String, Integer> counts = new TreeMap<>();
        int unknown = 0;
        for (Pod pod : pods) {
            Optional<String> rack = Optional.ofNullable(context.nodes().get(DrainedPods.node(pod)))
                    .flatMap(node -> rack(node, context.label()));
            if (rack.isPresent()) {
                counts.merge(rack.get(), 1, Integer::sum);
            } else {
                unknown++;
            }
        }
        Optional<Map.Entry<String, Integer>> fullest =
                counts.entrySet().stream().max(Map.Entry.comparingByValue());
        if (fullest.isEmpty() || fullest.get().getValue() * 100 <= context.share() * pods.size()) {
            return Optional.empty();
        }
        int podsOnRack = fullest.get().getValue();
        PodSpec spec = deployment
                .map(each -> each.getSpec().getTemplate().getSpec())
                .orElseGet(() -> pods.get(pods.size() - 1).getSpec());
        return Optional.of(new CrowdedApp(
                app,
                pods.size(),
                fullest.get().getKey(),
                podsOnRack,
                unknown,
                missing(spec, pods.size(), podsOnRack, context),
                deployment.map(RackReview::state).orElse("")));
    }

    private static Missing missing(PodSpec spec, int pods, int podsOnRack, Context context) {
        NodeFit fit = NodeFit.of(spec);
        Set<String> racks = new TreeSet<>();
        context.nodes().values().stream().filter(fit::allows).forEach(node -> rack(node, context.label())
                .ifPresent(racks::add));
        int bestPossible = racks.isEmpty() ? pods : (pods + racks.size() - 1) / racks.size();
        if (podsOnRack <= bestPossible) {
            return Missing.RACKS;
        }
        return Optional.ofNullable(spec.getTopologySpreadConstraints()).orElse(List.of()).stream()
                        .anyMatch(each -> context.label().equals(each.getTopologyKey()))
                ? Missing.PLACEMENT
                : Missing.CONSTRAINT;
    }

    private static String state(Deployment deployment) {
        String release = Workloads.label(deployment, ReleaseLabels.RELEASE);
        if (!release.isEmpty()) {
            return "Release " + release
                    + " is in progress, and the pod counts include the release's pods. Check again after the release";
        }
        return Workloads.paused(deployment)
                ? "The Deployment is paused, and changes take effect only after it is resumed"
                : "";
    }
}
