package io.jenkins.plugins.greyrelease.release.overview;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Pods;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats in-progress releases as JSON for scripts. New keys may be added, but existing keys must not change. */
public final class OverviewJson {
    private OverviewJson() {}

    /**
     * Formats the releases in progress and the unreachable clusters. If the user asked for a specific app that has no
     * release in progress, that app is included too.
     */
    public static ObjectNode of(List<ClusterReading> clusters, Instant now) {
        ObjectNode node = Json.createObjectNode().put("at", now.toString());
        ArrayNode releases = node.putArray("releases");
        ReleaseOverview.of(clusters, now).forEach(each -> release(releases.addObject(), each, now));
        ArrayNode idle = node.putArray("idle");
        clusters.forEach(cluster -> cluster.apps().stream()
                .filter(app -> app.release().isEmpty())
                .forEach(app -> idle(idle.addObject().put("cluster", cluster.cluster()), app)));
        ArrayNode unreachable = node.putArray("silent");
        clusters.forEach(cluster -> cluster.outage().ifPresent(outage -> unreachable
                .addObject()
                .put("cluster", cluster.cluster())
                .put("since", outage.since().toString())
                .put("error", outage.reason())));
        return node;
    }

    private static void release(ObjectNode node, ReleaseOverview release, Instant now) {
        node.put("release", release.release());
        release.group().ifPresent(group -> node.set("group", group.json()));
        node.put("namespace", release.key().namespace());
        node.put("app", release.key().app());
        node.put("kind", release.kind().title());
        release.from().forEach(node.putArray("from")::add);
        release.to().forEach(node.putArray("to")::add);
        release.workloads().forEach(node.putArray("workloads")::add);
        node.put("by", release.origin().map(each -> each.by()).orElse(""));
        put(node, "since", release.origin().map(each -> each.since()));
        waiting(node.putObject("waiting"), release.waiting());
        ObjectNode owner = node.putObject("driver");
        owner.put("holder", release.owner().holder());
        owner.put("state", release.owner().state(now).name().toLowerCase(Locale.ROOT));
        put(owner, "lastSign", release.owner().lastRenewal());
        ArrayNode clusters = node.putArray("clusters");
        release.clusters().forEach(each -> cluster(clusters.addObject(), each));
    }

    private static void cluster(ObjectNode node, ClusterProgress cluster) {
        node.put("cluster", cluster.cluster());
        node.put("stage", cluster.stage().word());
        node.put("answers", cluster.outage().isEmpty());
        if (cluster.stage() == ClusterProgress.Stage.UNDER_WAY) {
            node.put("batch", cluster.batch());
            node.put("batches", cluster.batches());
            pods(node.putObject("new"), cluster.newPods());
            pods(node.putObject("old"), cluster.oldPods());
            cluster.waiting().ifPresent(waits -> waiting(node.putObject("waiting"), waits));
            ArrayNode failing = node.putArray("failing");
            cluster.failing().forEach(pod -> failing.addObject()
                    .put("pod", pod.pod())
                    .put("new", pod.isNew())
                    .put("why", pod.reason()));
        }
    }

    private static void idle(ObjectNode node, AppReading app) {
        node.put("namespace", app.key().namespace())
                .put("app", app.key().app())
                .put("kind", app.kind().title());
        PodImages.of(WorkloadFields.template(app.stable())).forEach(node.putArray("images")::add);
        node.put("wanted", Workloads.replicas(app.stable())).put("ready", WorkloadFields.readyReplicas(app.stable()));
    }

    private static void pods(ObjectNode node, Pods pods) {
        node.put("wanted", pods.wanted()).put("ready", pods.ready());
    }

    private static void waiting(ObjectNode node, Waiting waiting) {
        node.put("for", waiting.reason().word());
        put(node, "since", waiting.since());
        node.put("text", waiting.text());
    }

    private static void put(ObjectNode node, String key, Optional<Instant> at) {
        at.ifPresentOrElse(time -> node.put(key, time.toString()), () -> node.putNull(key));
    }
}
