package io.jenkins.plugins.greyrelease.release.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/**
 * Follows every possible request through the HTTPRoute {@code shop}: first to the stage's entry, and from there to each
 * other member. All pods that one request can reach must have the same version, even if the client sends the lane
 * header.
 */
record LaneInvariant(ApiServer server, List<String> stage, Consumer<String> violations)
        implements StoredChange.Observer {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public void stored(StoredChange<?> change) {
        if (!List.of(Kind.HTTP_ROUTE, Kind.SERVICE, Kind.POD).contains(change.kind())) {
            return;
        }
        JsonNode rules =
                JSON.valueToTree(server.get(Kind.HTTP_ROUTE, Rig.NS, "shop").get("spec", "rules"));
        for (boolean isForged : List.of(false, true)) {
            for (JsonNode backend : backends(rules, stage.get(0), isForged)) {
                JsonNode changes = backend.at("/filters/0/requestHeaderModifier");
                boolean isMarked = changes.has("set") || isForged && !changes.has("remove");
                Set<String> versions = new TreeSet<>(versions(backend));
                stage.stream()
                        .skip(1)
                        .flatMap(app -> backends(rules, app, isMarked).stream())
                        .forEach(each -> versions.addAll(versions(each)));
                if (versions.size() > 1 && stage.size() > 1) {
                    violations.accept(server.cluster() + ": a " + (isForged ? "forged " : "") + "request to "
                            + backend.path("name").asText() + " mixes versions after a change to "
                            + change.object().getMetadata().getName());
                }
            }
        }
    }

    /**
     * Returns the backends that can get a request. A rule with a header condition is more specific than one without.
     */
    private static List<JsonNode> backends(JsonNode rules, String app, boolean isMarked) {
        return StreamSupport.stream(rules.spliterator(), false)
                .filter(rule -> rule.at("/matches/0/path/value").asText().equals("/" + app))
                .filter(rule -> isMarked || rule.at("/matches/0/headers").isMissingNode())
                .max(Comparator.comparing(rule -> rule.at("/matches/0/headers").size()))
                .stream()
                .flatMap(rule -> StreamSupport.stream(rule.path("backendRefs").spliterator(), false))
                .filter(backend -> backend.path("weight").asInt() > 0)
                .toList();
    }

    private List<String> versions(JsonNode backend) {
        Map<String, String> selector = server.get(
                        Kind.SERVICE, Rig.NS, backend.path("name").asText())
                .getSpec()
                .getSelector();
        return server.list(Kind.POD, Rig.NS, null).stream()
                .filter(pod -> PodState.active(pod) && PodState.ready(pod))
                .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()))
                .map(pod -> pod.getSpec().getContainers().get(0).getImage().replaceFirst(".*:", ""))
                .toList();
    }
}
