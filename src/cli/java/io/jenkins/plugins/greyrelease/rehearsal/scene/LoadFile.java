package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel.Sharing;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadTrace;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The load on apps over time, as a file has it: lines of {@code time,app,load}, or {@code time,app,load,metric}. The
 * time counts from when the pipeline begins, in seconds or as {@code 10m}; the load is what all pods of the app
 * together use, with straight lines between the points: millicores of CPU where no metric is named, bytes of
 * {@code memory}, and of anything else what autoscalers are to see under that name. Empty lines and lines that begin
 * with {@code #} are skipped. A heading may name the columns in any order. Spreadsheets may save the file in their own
 * ways, see {@link SheetRows}.
 *
 * <p>Example: {@code 0,cart,600} and {@code 10m,cart,1800} are 1,200 millicores after five minutes.
 *
 * @param loads by app, which is a name or {@code namespace/name}, and by metric
 */
public record LoadFile(Map<String, Map<String, LoadTrace>> loads) {
    static final String CPU = "cpu";

    public LoadFile {
        loads = new LinkedHashMap<>(loads);
    }

    /** The CPU of the apps that have one. */
    public Map<String, LoadTrace> apps() {
        Map<String, LoadTrace> apps = new LinkedHashMap<>();
        loads.forEach((app, metrics) -> Optional.ofNullable(metrics.get(CPU)).ifPresent(of -> apps.put(app, of)));
        return apps;
    }

    /** One metric of an app. */
    Optional<LoadTrace> of(String namespace, String app, String metric) {
        return Optional.ofNullable(of(namespace, app).get(metric));
    }

    private Map<String, LoadTrace> of(String namespace, String app) {
        return loads.getOrDefault(namespace + "/" + app, loads.getOrDefault(app, Map.of()));
    }

    /**
     * Reads the file.
     *
     * @param file its name, for messages
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException naming every bad line
     */
    public static LoadFile read(String file, String text) {
        return new LoadFileReader(file).read(text);
    }

    /**
     * Puts these loads on the apps of all clusters, from now on.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException naming the apps that no cluster has
     */
    public void on(SimulatedFleet fleet, Duration now) {
        Problems problems = new Problems();
        for (String app : loads.keySet()) {
            boolean known = fleet.clusters().stream()
                    .flatMap(cluster -> cluster.server().list(Kind.DEPLOYMENT, null, null).stream())
                    .anyMatch(each -> app.equals(each.getMetadata().getName())
                            || app.equals(each.getMetadata().getNamespace() + "/"
                                    + each.getMetadata().getName()));
            if (!known) {
                problems.bad("--load", app, "no cluster has a Deployment of this name");
            }
        }
        problems.throwIfAny("load");
        fleet.clusters().forEach(cluster -> on(cluster, now));
    }

    /**
     * Puts these loads on the apps of a cluster, from now on; an app is meant by its name, or {@code namespace/name}.
     */
    private void on(SimulatedCluster cluster, Duration now) {
        cluster.server().list(Kind.DEPLOYMENT, null, null).forEach(deployment -> {
            String namespace = deployment.getMetadata().getNamespace();
            String name = deployment.getMetadata().getName();
            of(namespace, name).forEach((metric, trace) -> cluster.controllers()
                    .load()
                    .put(namespace, name, new LoadModel.Load(metric, trace.after(now), Sharing.SHARED)));
        });
    }
}
