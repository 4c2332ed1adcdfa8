package io.jenkins.plugins.greyrelease.release.freeze;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.PermissionReview;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads and writes the freezes of a cluster. They have their own namespace, because whoever can release an app can also
 * write the ConfigMaps in that app's namespace.
 */
public record FreezeStore(Cluster cluster, Scheduler scheduler) {
    public static final String NAMESPACE = Role.FREEZE_NAMESPACE;

    /** The ConfigMap that has one entry for each freeze. */
    static final String FREEZES = "freezes";

    /** The ConfigMap, and also its key, that has one line for each override. */
    static final String OVERRIDES = "overrides";

    /** Keeps the ConfigMap, which every release reads, small. */
    private static final int MAX_OVERRIDES = 200;

    private static final int MAX_ATTEMPTS = 5;

    /** Reads freezes and overrides in one request. A cluster without the namespace has none. */
    public CompletableFuture<FreezeCalendar> read() {
        return KubeCalls.ifPermitted(list()).thenApply(found -> found.map(maps -> FreezeCalendar.parse(
                        data(find(maps, FREEZES)), data(find(maps, OVERRIDES)).getOrDefault(OVERRIDES, "")))
                .orElse(FreezeCalendar.FORBIDDEN));
    }

    /** Adds a freeze, or replaces the freeze with the same name. */
    public CompletableFuture<Boolean> set(Freeze freeze) {
        return change(
                Role.SET_FREEZES,
                FREEZES,
                data -> data.put(freeze.name(), freeze.json().toString()));
    }

    /** Removes a freeze, and returns whether it existed. */
    public CompletableFuture<Boolean> lift(String name) {
        return change(Role.SET_FREEZES, FREEZES, data -> data.remove(name));
    }

    /** Appends an override. Earlier overrides stay as a record. */
    public CompletableFuture<Boolean> add(FreezeOverride override) {
        String line = override.json().toString();
        return change(Role.OVERRIDE_FREEZES, OVERRIDES, data -> {
            // A write that reported an error may have been applied, so a retry can find the line already there.
            List<String> lines = Stream.concat(
                            data.getOrDefault(OVERRIDES, "").lines().filter(each -> !each.equals(line)),
                            Stream.of(line))
                    .toList();
            data.put(
                    OVERRIDES,
                    String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_OVERRIDES), lines.size())));
        });
    }

    private CompletableFuture<Boolean> change(Role role, String name, Consumer<Map<String, String>> edit) {
        Retry retry = new Retry(scheduler, MAX_ATTEMPTS, Duration.ofSeconds(1), failure -> {
            KubeException cause = KubeCalls.cause(cluster.name(), "change the freezes", failure);
            return cause.reason() == Reason.CONFLICT
                    || cause.reason() == Reason.ALREADY_EXISTS
                    || cause.passing() && !cause.unreachable();
        });
        return retry.call(() ->
                require(role).thenCompose(granted -> list()).thenCompose(maps -> write(name, find(maps, name), edit)));
    }

    /**
     * Checks the role's own verb, {@code freeze} or {@code override}. Write access alone is not enough, because an
     * account that can release to all namespaces can write all ConfigMaps.
     */
    private CompletableFuture<Void> require(Role role) {
        return PermissionReview.missing(cluster, role.permissions(), NAMESPACE).thenAccept(missing -> {
            if (!missing.isEmpty()) {
                throw new KubeException(
                        cluster.name(),
                        "check the permissions",
                        Reason.FORBIDDEN,
                        403,
                        missing.get(0).describe() + ". Ask an administrator for the role in examples/rbac/"
                                + role.file());
            }
        });
    }

    private CompletableFuture<Boolean> write(
            String name, Optional<ConfigMap> seen, Consumer<Map<String, String>> edit) {
        Map<String, String> data = new TreeMap<>(data(seen));
        edit.accept(data);
        if (data.equals(data(seen))) {
            return CompletableFuture.completedFuture(false);
        }
        if (seen.isPresent()) {
            ConfigMap wanted = new ConfigMapBuilder(seen.get()).withData(data).build();
            return cluster.update(Kind.CONFIG_MAP, seen.get(), wanted, WriteOptions.FOR_REAL)
                    .thenApply(done -> true);
        }
        ConfigMap created = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(name)
                .endMetadata()
                .withData(data)
                .build();
        return KubeCalls.orElse(
                        cluster.create(Kind.CONFIG_MAP, created, WriteOptions.FOR_REAL)
                                .thenApply(done -> true),
                        false)
                .thenApply(isCreated -> {
                    if (!isCreated) {
                        throw new KubeException(
                                cluster.name(),
                                "create configmap/" + name,
                                Reason.NOT_FOUND,
                                404,
                                "namespace " + NAMESPACE + " does not exist. Apply examples/rbac/" + Role.FREEZES.file()
                                        + " to the cluster");
                    }
                    return true;
                });
    }

    private CompletableFuture<List<ConfigMap>> list() {
        return cluster.list(Kind.CONFIG_MAP, NAMESPACE, Selector.EVERYTHING).thenApply(Listing::items);
    }

    private static Optional<ConfigMap> find(List<ConfigMap> maps, String name) {
        return maps.stream()
                .filter(each -> each.getMetadata().getName().equals(name))
                .findFirst();
    }

    private static Map<String, String> data(Optional<ConfigMap> map) {
        return map.map(ConfigMap::getData).orElse(Map.of());
    }
}
