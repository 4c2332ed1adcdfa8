package io.jenkins.plugins.greyrelease.step.environment;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One step's claim on an environment's namespace. The newest build takes the claim over. Each method reads the
 * namespace and makes at most one write that depends on what it has read, so it can be repeated after any failure.
 */
final class EnvironmentHold {

    /** The time after the last renewal at which an environment in use expires. It outlasts a restart of Jenkins. */
    static final Duration LIFETIME = Duration.ofMinutes(30);

    private final Environments environments;
    private final Cluster cluster;
    private final EnvironmentOwner owner;
    private final String name;
    private final Holder holder;

    /**
     * @param id identifies the step, also after a restart
     * @param build the number of the build, or 0 outside Jenkins
     */
    record Holder(String id, long build, String by) {}

    EnvironmentHold(Environments environments, EnvironmentOwner owner, Holder holder) {
        this.environments = environments;
        this.cluster = environments.cluster();
        this.owner = owner;
        this.name = owner.namespace(environments.settings().prefix());
        this.holder = holder;
    }

    /** Creates the namespace or takes it over. Returns what has to be awaited first, if anything. */
    CompletableFuture<List<String>> acquire(Map<String, String> labels) {
        return environments.now().thenCompose(now -> KubeCalls.find(cluster, Kind.NAMESPACE, null, name)
                .thenCompose(found -> {
                    if (found.isEmpty()) {
                        return create(labels, now);
                    }
                    Environment seen = own(found.get())
                            .orElseThrow(() -> refused("the namespace exists, but testEnvironment did not create it"
                                    + " for this job and branch. Choose another 'branch'"));
                    if (seen.isTerminating()) {
                        return CompletableFuture.completedFuture(List.of("the previous namespace is terminating"));
                    }
                    if (seen.build() > holder.build() && !seen.isExpired(now)) {
                        throw new EnvironmentException(
                                Status.ABORTED,
                                "it belongs to the newer build #" + seen.build()
                                        + ". To use it for this build, first run 'grey env delete " + name + "'");
                    }
                    return update(seen, meta -> claim(meta, labels, now)).thenApply(done -> List.of());
                }));
    }

    private CompletableFuture<List<String>> create(Map<String, String> labels, Instant now) {
        return live().thenCompose(all -> {
            if (all.size() >= environments.settings().maxCount()) {
                throw full();
            }
            ObjectMeta meta = new ObjectMetaBuilder().withName(name).build();
            claim(meta, labels, now);
            return cluster.create(Kind.NAMESPACE, Environments.namespace(meta), WriteOptions.FOR_REAL)
                    .thenApply(created -> List.of());
        });
    }

    private void claim(ObjectMeta meta, Map<String, String> labels, Instant now) {
        meta.getLabels().keySet().removeIf(BaseNamespace::isPodSecurity);
        meta.getLabels().putAll(labels);
        meta.getAnnotations()
                .putAll(new TreeMap<>(Map.of(
                        EnvironmentLabels.JOB, owner.job(),
                        EnvironmentLabels.BRANCH, owner.branch(),
                        EnvironmentLabels.BUILD, Long.toString(holder.build()),
                        EnvironmentLabels.BY, holder.by(),
                        EnvironmentLabels.HOLDER, holder.id(),
                        EnvironmentLabels.EXPIRES, ApiTimes.text(now.plus(LIFETIME)))));
    }

    /**
     * Checks the cluster's limit again after the creation, because several builds can take the last place at once. The
     * newest of them withdraw, and the others wait for that. An environment that has its quota has passed this check.
     */
    CompletableFuture<List<String>> awaitPlace() {
        int max = environments.settings().maxCount();
        return cluster.list(Kind.RESOURCE_QUOTA, name, EnvironmentLabels.ALL)
                .thenCombine(live(), (quotas, all) -> quotas.items().isEmpty() ? all : List.<Environment>of())
                .thenCompose(all -> {
                    if (all.size() <= max) {
                        return CompletableFuture.completedFuture(List.of());
                    }
                    boolean staysAhead = all.stream()
                            .sorted(Comparator.comparing(
                                    each -> each.object().getMetadata().getCreationTimestamp()))
                            .limit(max)
                            .anyMatch(each -> each.name().equals(name));
                    return staysAhead
                            ? CompletableFuture.completedFuture(
                                    List.of("the cluster has more than " + max + " environments"))
                            : release(Duration.ZERO).thenCompose(done -> CompletableFuture.failedFuture(full()));
                });
    }

    private CompletableFuture<List<Environment>> live() {
        return environments.list().thenApply(all -> all.stream()
                .filter(each -> !each.isTerminating())
                .toList());
    }

    private EnvironmentException full() {
        return refused("the cluster has reached its limit of "
                + CountText.of(environments.settings().maxCount(), "environment")
                + ". Delete one with 'grey env delete', or ask an administrator to raise 'maxCount'");
    }

    private static EnvironmentException refused(String message) {
        return new EnvironmentException(Status.REFUSED, message);
    }

    /** Fails with an {@link EnvironmentException} if the step has lost the environment. */
    CompletableFuture<Environment> verify() {
        return find().thenApply(found -> {
            Environment seen = found.orElseThrow(() -> new EnvironmentException(
                    Status.FAILURE, "it was deleted while the step was using it. Run the build again"));
            if (!isHeld(seen)) {
                throw new EnvironmentException(Status.ABORTED, "it was taken over by " + seen.by());
            }
            return seen;
        });
    }

    /** Postpones the expiry. Fails like {@link #verify}. */
    CompletableFuture<Void> renew() {
        return environments.now().thenCompose(now -> verify().thenCompose(
                        seen -> update(seen, meta -> meta.getAnnotations()
                                .put(EnvironmentLabels.EXPIRES, ApiTimes.text(now.plus(LIFETIME))))));
    }

    /**
     * Deletes the environment, or lets it expire after {@code keep}. Does nothing if the step does not hold it.
     *
     * @return the environment afterwards; empty if it is gone or is being deleted
     */
    CompletableFuture<Optional<Environment>> release(Duration keep) {
        return find().thenCompose(found -> {
            if (found.filter(this::isHeld).isEmpty()) {
                return CompletableFuture.completedFuture(found);
            }
            if (keep.isZero()) {
                return KubeCalls.orElse(environments.delete(found.get()), null).thenApply(done -> Optional.empty());
            }
            return environments
                    .now()
                    .thenCompose(now -> update(found.get(), meta -> {
                        meta.getAnnotations().remove(EnvironmentLabels.HOLDER);
                        meta.getAnnotations().put(EnvironmentLabels.EXPIRES, ApiTimes.text(now.plus(keep)));
                    }))
                    .thenCompose(done -> find());
        });
    }

    private boolean isHeld(Environment seen) {
        return seen.holder().equals(holder.id());
    }

    private CompletableFuture<Optional<Environment>> find() {
        return KubeCalls.find(cluster, Kind.NAMESPACE, null, name)
                .thenApply(found -> found.flatMap(this::own).filter(each -> !each.isTerminating()));
    }

    private Optional<Environment> own(GenericKubernetesResource namespace) {
        return Environment.of(namespace, environments.settings())
                .filter(each -> each.owner().equals(owner));
    }

    private CompletableFuture<Void> update(Environment seen, Consumer<ObjectMeta> change) {
        ObjectMeta meta = new ObjectMetaBuilder(seen.object().getMetadata()).build();
        change.accept(meta);
        return cluster.update(
                        Kind.NAMESPACE,
                        seen.object(),
                        ObjectShape.with(seen.object(), "metadata", meta),
                        WriteOptions.FOR_REAL)
                .thenApply(written -> null);
    }
}
