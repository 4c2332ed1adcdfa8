package io.jenkins.plugins.greyrelease.release.overview;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Formats the release history and the deployed versions as JSON for scripts. New keys may be added, but existing keys
 * must not change.
 */
public final class HistoryJson {
    private HistoryJson() {}

    /** Formats the releases and other actions. */
    public static ObjectNode of(ReleaseHistory history) {
        ObjectNode node = Json.createObjectNode();
        ArrayNode all = node.putArray("releases");
        history.releases().forEach(each -> release(all.addObject(), each));
        ArrayNode actions = node.putArray("deeds");
        history.actions().forEach(each -> actions.addObject()
                .put("at", each.action().at().toString())
                .put("namespace", each.key().namespace())
                .put("app", each.key().app())
                .put("cluster", each.cluster())
                .put("by", each.action().by())
                .put("text", each.action().text()));
        errors(node, history.errors());
        return node;
    }

    private static void release(ObjectNode node, PastRelease release) {
        node.put("release", release.release());
        release.group().ifPresent(group -> node.set("group", group.json()));
        node.put("namespace", release.key().namespace())
                .put("app", release.key().app());
        node.put("begun", release.started().toString()).put("by", release.by());
        ArrayNode from = node.putArray("from");
        ArrayNode to = node.putArray("to");
        release.startDetails().ifPresent(startDetails -> {
            startDetails.from().forEach(from::add);
            startDetails.to().forEach(to::add);
            startDetails.sizes().forEach(node.putArray("batches")::add);
            node.put("plan", startDetails.plan()).put("rollback", startDetails.back());
            if (!startDetails.config().isEmpty()) {
                node.put("config", startDetails.config());
            }
        });
        release.workloads().forEach(node.putArray("workloads")::add);
        ObjectNode clusters = node.putObject("clusters");
        new TreeMap<>(release.clusters()).forEach((name, stage) -> clusters.put(name, stage.word()));
        ArrayNode users = node.putArray("people");
        release.actions()
                .forEach(deed ->
                        users.addObject().put("at", deed.at().toString()).put("text", deed.text()));
        release.end()
                .ifPresentOrElse(
                        end -> node.putObject("end")
                                .put("at", end.at().toString())
                                .put("outcome", end.outcome())
                                .put("reason", end.reason()),
                        () -> node.putNull("end"));
    }

    /** Formats the versions that run in each cluster. */
    public static ObjectNode of(List<FleetVersions.AppVersions> apps, FleetVersions fleet) {
        ObjectNode node = Json.createObjectNode();
        ArrayNode all = node.putArray("apps");
        for (FleetVersions.AppVersions app : apps) {
            ObjectNode one = all.addObject();
            one.put("namespace", app.key().namespace())
                    .put("app", app.key().app())
                    .put("kind", app.kind().title())
                    .put("drift", app.drifts());
            ArrayNode versions = one.putArray("versions");
            for (FleetVersions.Version version : app.versions()) {
                ObjectNode each = versions.addObject();
                version.images().forEach(each.putArray("images")::add);
                version.clusters().forEach(each.putArray("clusters")::add);
                version.releasing().forEach(each.putArray("releasing")::add);
            }
        }
        errors(node, fleet.errors());
        return node;
    }

    private static void errors(ObjectNode node, Map<String, String> errors) {
        ArrayNode unreachable = node.putArray("silent");
        errors.forEach((cluster, reason) ->
                unreachable.addObject().put("cluster", cluster).put("error", reason));
    }
}
