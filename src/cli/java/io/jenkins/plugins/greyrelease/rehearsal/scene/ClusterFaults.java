package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultEffect;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Starts and ends injected faults in one simulated cluster. */
public final class ClusterFaults implements FaultTarget {
    private static final String QUOTA = "rehearsed-quota";

    private final SimulatedCluster cluster;
    private final List<ExpectedRelease> releases;
    private final Scheduler time;

    /**
     * @param releases the releases that the pipeline will request. Faults apply to the apps and images of these
     *     releases
     */
    public ClusterFaults(SimulatedCluster cluster, List<ExpectedRelease> releases, Scheduler time) {
        this.cluster = cluster;
        this.releases = releases;
        this.time = time;
    }

    @Override
    public String cluster() {
        return cluster.name();
    }

    @Override
    public Runnable startFault(FaultSpec fault) {
        if (fault instanceof FaultSpec.BrokenImage broken) {
            return newImages(behaviour -> broken(behaviour, broken));
        } else if (fault instanceof FaultSpec.SlowStart slow) {
            return newImages(defaultBehaviour -> defaultBehaviour.startsIn(slow.startUp()));
        } else if (fault instanceof FaultSpec.NodeLoss loss) {
            return loseNodes(loss.nodes());
        } else if (fault instanceof FaultSpec.ClusterDown) {
            cluster.port().down();
            return cluster.port()::up;
        } else if (fault instanceof FaultSpec.SlowApi slow) {
            return cluster.port().start(Fault.always(Fault.ANY, Fault.slow(slow.extra())))::end;
        } else if (fault instanceof FaultSpec.SlowWrites slow) {
            return cluster.port().start(Fault.always(Fault.ADMITTED, new FaultEffect.Admission(slow.length())))::end;
        } else if (fault instanceof FaultSpec.ApiErrors errors) {
            if (errors.answer() == FaultSpec.ErrorResponse.NOT_THERE) {
                cluster.port().loseWatches();
            }
            return cluster.port().start(errors(errors))::end;
        } else if (fault instanceof FaultSpec.Quota quota) {
            return quota(quota.pods());
        } else if (fault instanceof FaultSpec.Edit edit) {
            releases.stream()
                    .filter(release -> edit.app().map(release.key()::equals).orElse(true))
                    .map(release -> new ExternalEdit(
                            cluster.server(), release.workload().kind(), release.namespace(), release.app()))
                    .distinct()
                    .forEach(each -> each.apply(edit));
            return () -> {};
        } else if (fault instanceof FaultSpec.LoadSpike spike) {
            load(spike.factor());
            return () -> load(1);
        }
        throw new IllegalArgumentException("unsupported fault: " + fault);
    }

    /** Whether a fault can affect a kind of workload. Only a Deployment has a canary, for example. */
    public static boolean applies(FaultSpec fault, WorkloadKind kind) {
        return !(fault instanceof FaultSpec.Edit edit) || ExternalEdit.applies(edit, kind);
    }

    private static ImageBehaviour broken(ImageBehaviour behaviour, FaultSpec.BrokenImage broken) {
        return switch (broken.how()) {
            case NEVER_PULLS -> behaviour.pullsNever();
            case NEVER_READY -> behaviour.neverReady();
            case LOGS_ERRORS -> behaviour.logsErrors();
            case INIT_FAILS -> behaviour.failsInit();
            case CRASHES -> behaviour.crashesAfter(broken.after());
        };
    }

    private Runnable newImages(UnaryOperator<ImageBehaviour> change) {
        Map<String, ImageBehaviour> before = new TreeMap<>();
        for (ExpectedRelease release : releases) {
            release.newImages()
                    .forEach(image -> before.put(
                            SimulatedRegistries.anywhere(image),
                            cluster.images().of(image)));
        }
        before.forEach((image, behaviour) -> cluster.images().set(image, change.apply(behaviour)));
        return () -> before.forEach(cluster.images()::set);
    }

    private static Fault errors(FaultSpec.ApiErrors errors) {
        Fault always =
                switch (errors.answer()) {
                    case NOT_THERE -> Fault.always(Fault.ANY, new FaultEffect.NotThere());
                    case CONFLICT -> Fault.always(Fault.WRITES, Fault.conflict());
                    case TOO_MANY_REQUESTS -> Fault.always(Fault.ANY, Fault.tooManyRequests(Duration.ofSeconds(1)));
                    case SERVER_ERROR -> Fault.always(Fault.ANY, Fault.serverError());
                    case TIMEOUT -> Fault.always(Fault.WRITES, new FaultEffect.LoseResponse());
                };
        return always.withProbability(errors.rate());
    }

    private Runnable loseNodes(int count) {
        List<String> lost = busiestNodes().stream().limit(count).toList();
        lost.forEach(cluster.controllers().kubelet()::nodeDown);
        return () -> lost.forEach(cluster.controllers().kubelet()::nodeBack);
    }

    /**
     * Returns the node names, busiest first. The busiest node is the one that runs the most pods of the apps being
     * released. Ties are sorted by name.
     */
    private List<String> busiestNodes() {
        Map<String, Integer> pods = new TreeMap<>();
        cluster.server()
                .list(Kind.NODE, null, null)
                .forEach(node -> pods.put(node.getMetadata().getName(), 0));
        for (ExpectedRelease release : releases) {
            for (Pod pod : podsOf(release)) {
                if (pod.getSpec().getNodeName() != null) {
                    pods.merge(pod.getSpec().getNodeName(), 1, Integer::sum);
                }
            }
        }
        List<String> nodes = new ArrayList<>(pods.keySet());
        nodes.sort(Comparator.comparing(pods::get, Comparator.reverseOrder()));
        return nodes;
    }

    private List<Pod> podsOf(ExpectedRelease release) {
        ApiServer server = cluster.server();
        return release.findIn(server).stream()
                .flatMap(workload ->
                        server.list(Kind.POD, release.namespace(), WorkloadFields.selector(workload)).stream())
                .toList();
    }

    private Runnable quota(int pods) {
        List<String> namespaces =
                releases.stream().map(ExpectedRelease::namespace).distinct().toList();
        namespaces.forEach(namespace -> cluster.server()
                .create(
                        SimulatedCluster.OWNER,
                        Kind.RESOURCE_QUOTA,
                        new ResourceQuotaBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace)
                                .withName(QUOTA)
                                .endMetadata()
                                .withNewSpec()
                                .addToHard("pods", new Quantity(Integer.toString(pods)))
                                .endSpec()
                                .build()));
        return () -> namespaces.forEach(namespace -> cluster.server()
                .delete(SimulatedCluster.OWNER, Kind.RESOURCE_QUOTA, namespace, QUOTA, DeleteOptions.BACKGROUND));
    }

    private void load(double factor) {
        releases.forEach(release ->
                cluster.controllers().load().times(release.namespace(), release.app(), factor, time.elapsed()));
    }
}
