package io.jenkins.plugins.greyrelease.release.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Follows every possible request through the HTTPRoute {@code shop}: first to a stage's entry, then optionally through
 * a member of another stage, and then to each other member of the stage. All pods of the stage that one request can
 * reach must have the same version, even if the client sends the lane header.
 *
 * <p>Each hop can use any version of the route that some gateway still has, so gateways apply changes in any order. A
 * request can also stay in the entry while the route changes.
 *
 * <p>Does not check that a request reaches a pod at all.
 */
final class LaneInvariant implements StoredChange.Observer {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ApiServer server;
    private final Scheduler time;
    private final List<List<String>> stages;
    private final Delays delays;
    private final Consumer<String> violations;

    /** The versions of the route's rules that gateways can have, oldest first. */
    private final Deque<JsonNode> applied = new ArrayDeque<>();

    /** The last time at which each kind of request could reach an entry. */
    private final Map<Request, Duration> inFlight = new HashMap<>();

    private Set<Request> arriving = Set.of();

    /**
     * @param gateway the time that the slowest gateway needs to apply a route. The fastest needs none
     * @param request the longest time that a request stays in the entry
     */
    record Delays(Duration gateway, Duration request) {

        /** Together, just below the time that a release waits for gateways that it cannot probe. */
        static final Delays UNPROBED = new Delays(Duration.ofSeconds(4), Duration.ofSeconds(5));
    }

    /** A request that has reached a pod of a stage's entry. */
    private record Request(List<String> stage, String version, boolean isMarked, boolean isForged) {}

    LaneInvariant(
            ApiServer server, Scheduler time, List<List<String>> stages, Delays delays, Consumer<String> violations) {
        this.server = server;
        this.time = time;
        this.stages = stages;
        this.delays = delays;
        this.violations = violations;
        applied.add(storedRules());
        check("the start");
    }

    @Override
    public void stored(StoredChange<?> change) {
        if (change.kind().equals(Kind.HTTP_ROUTE)) {
            applied.add(storedRules());
            time.after(delays.gateway(), () -> {
                applied.remove();
                check("the slowest gateway applied a route");
            });
        }
        if (List.of(Kind.HTTP_ROUTE, Kind.SERVICE, Kind.POD).contains(change.kind())) {
            check("a change to " + change.object().getMetadata().getName());
        }
    }

    /** Returns the rules that the slowest gateway has. */
    JsonNode oldestRules() {
        return applied.element();
    }

    private JsonNode storedRules() {
        return JSON.valueToTree(server.get(Kind.HTTP_ROUTE, Rig.NS, "shop").get("spec", "rules"));
    }

    private void check(String cause) {
        Duration now = time.elapsed();
        arriving.forEach(request -> inFlight.put(request, now));
        arriving = stages.stream()
                .flatMap(stage -> Stream.of(false, true).flatMap(isForged -> requests(stage, isForged)))
                .collect(Collectors.toSet());
        arriving.forEach(request -> inFlight.put(request, now));
        inFlight.values().removeIf(last -> last.plus(delays.request()).compareTo(now) < 0);
        inFlight.keySet().stream()
                .filter(this::mixesVersions)
                .forEach(request -> violations.accept(
                        server.cluster() + " at " + now + ": " + request + " mixes versions after " + cause));
    }

    private Stream<Request> requests(List<String> stage, boolean isForged) {
        return backends(stage.get(0), isForged).flatMap(backend -> versions(backend)
                .map(version -> new Request(stage, version, isMarked(backend, isForged), isForged)));
    }

    private boolean mixesVersions(Request request) {
        Stream<Boolean> throughOtherStages = stages.stream()
                .filter(stage -> !stage.equals(request.stage()))
                .flatMap(List::stream)
                .flatMap(app -> backends(app, request.isMarked()))
                .map(backend -> isMarked(backend, request.isMarked()));
        return Stream.concat(Stream.of(request.isMarked()), throughOtherStages)
                .distinct()
                .flatMap(isMarked -> request.stage().stream().skip(1).flatMap(app -> backends(app, isMarked)))
                .flatMap(this::versions)
                .anyMatch(version -> !version.equals(request.version()));
    }

    private static boolean isMarked(JsonNode backend, boolean wasMarked) {
        JsonNode changes = backend.at("/filters/0/requestHeaderModifier");
        return changes.has("set") || wasMarked && !changes.has("remove");
    }

    /** Returns the backends that can get a request. A rule with a header condition takes precedence. */
    private Stream<JsonNode> backends(String app, boolean isMarked) {
        return applied.stream()
                .flatMap(rules -> StreamSupport.stream(rules.spliterator(), false)
                        .filter(rule ->
                                rule.at("/matches/0/path/value").asText().equals("/" + app))
                        .filter(rule ->
                                isMarked || rule.at("/matches/0/headers").isMissingNode())
                        .max(Comparator.comparing(
                                rule -> rule.at("/matches/0/headers").size()))
                        .stream())
                .flatMap(rule -> StreamSupport.stream(rule.path("backendRefs").spliterator(), false))
                .filter(backend -> backend.path("weight").asInt() > 0)
                .distinct();
    }

    private Stream<String> versions(JsonNode backend) {
        Service service = server.get(Kind.SERVICE, Rig.NS, backend.path("name").asText());
        return server.list(Kind.POD, Rig.NS, null).stream()
                .filter(pod -> PodState.active(pod) && PodState.ready(pod))
                .filter(pod -> pod.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(service.getSpec().getSelector().entrySet()))
                .map(pod -> pod.getSpec().getContainers().get(0).getImage().replaceFirst(".*:", ""));
    }
}
