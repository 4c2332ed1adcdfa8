package io.jenkins.plugins.greyrelease.step.disruption;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetRepair;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetReview;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetSnapshot;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubernetesFeature;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads and repairs the PodDisruptionBudgets of one cluster. Futures fail in the same way as those of {@link Cluster}.
 */
final class BudgetClient {
    private final Cluster cluster;
    private final PdbGuardArgs args;
    private volatile String remark = "";
    private volatile boolean namespaceEmpty;
    private volatile KubernetesVersion version = KubernetesVersion.UNKNOWN;

    BudgetClient(Cluster cluster, PdbGuardArgs args) {
        this.cluster = cluster;
        this.args = args;
    }

    /** The cluster's name. */
    String name() {
        return cluster.name();
    }

    /** Finds problems in the PodDisruptionBudgets, and plans a repair for each problem that can be fixed. */
    CompletableFuture<BudgetReview> review() {
        var deployments = all(Kind.DEPLOYMENT);
        var statefulSets = all(Kind.STATEFUL_SET);
        var pods = all(Kind.POD);
        var budgets = all(Kind.PDB);
        var hpas = autoscalers(Kind.HPA);
        var scaled = autoscalers(Kind.SCALED_OBJECT);
        var versionRead = args.fix()
                ? cluster.version().thenAccept(found -> version = found)
                : CompletableFuture.completedFuture(null);
        return CompletableFuture.allOf(deployments, statefulSets, pods, budgets, hpas, scaled, versionRead)
                .thenRun(() -> namespaceEmpty = Stream.of(deployments, statefulSets, pods, budgets)
                        .allMatch(objects -> objects.join().isEmpty()))
                .thenApply(nothing -> BudgetReview.of(
                        new BudgetSnapshot(
                                args.namespace(),
                                deployments.join(),
                                statefulSets.join(),
                                pods.join(),
                                budgets.join(),
                                minimums(
                                        Stream.concat(deployments.join().stream(), statefulSets.join().stream())
                                                .toList(),
                                        hpas.join(),
                                        scaled.join())),
                        args.terms(),
                        args.app()));
    }

    private static Map<String, Integer> minimums(
            List<? extends HasMetadata> workloads,
            List<HorizontalPodAutoscaler> hpas,
            List<GenericKubernetesResource> scaledObjects) {
        Map<String, Integer> minimums = new TreeMap<>();
        for (HasMetadata each : workloads) {
            if (Autoscalers.of(hpas, scaledObjects, List.of(), each) instanceof Autoscalers.Scaler scaler) {
                minimums.put(
                        WorkloadKind.of(each)
                                .orElseThrow()
                                .app(each.getMetadata().getName()),
                        scaler.min());
            }
        }
        return minimums;
    }

    /**
     * Lists the autoscalers of one kind. Returns an empty list if the service account is not allowed to list them; the
     * RBAC roles of earlier plugin versions did not grant that permission. PodDisruptionBudgets are then evaluated
     * without autoscalers, and {@link #remark} returns a warning.
     */
    private <T extends HasMetadata> CompletableFuture<List<T>> autoscalers(Kind<T> kind) {
        return all(kind).exceptionally(failure -> {
            KubeException cause = KubeException.of(name(), "list " + kind.plural(), failure);
            if (cause.reason() == KubeException.Reason.FORBIDDEN) {
                remark = "cannot read the autoscalers: " + cause.getMessage()
                        + ". PodDisruptionBudgets are checked against the current number of pods instead of the"
                        + " autoscalers' minimums. Grant the role in examples/rbac/pdb-guard.yaml";
            } else if (cause.reason() != KubeException.Reason.NOT_FOUND) {
                throw cause;
            }
            return List.of();
        });
    }

    /** Whether the last review found no workloads, no pods and no PodDisruptionBudgets in the namespace. */
    boolean isNamespaceEmpty() {
        return namespaceEmpty;
    }

    /** Returns a warning if optional data could not be read, otherwise an empty string. */
    String remark() {
        return remark;
    }

    private <T extends HasMetadata> CompletableFuture<List<T>> all(Kind<T> kind) {
        return cluster.list(kind, args.namespace(), Selector.EVERYTHING).thenApply(Listing::items);
    }

    /**
     * Tests a repair with a server-side dry run, which shows whether permissions, a quota or a webhook would block the
     * repair.
     */
    CompletableFuture<Void> dryRun(BudgetRepair repair) {
        return repair instanceof BudgetRepair.Remove ? mayDelete(repair.name()) : write(repair, WriteOptions.DRY_RUN);
    }

    /** Applies a repair. The request fails if the PodDisruptionBudget has changed since it was read. */
    CompletableFuture<Void> repair(BudgetRepair repair) {
        if (repair instanceof BudgetRepair.Remove remove) {
            var meta = remove.budget().getMetadata();
            return cluster.delete(
                    Kind.PDB,
                    args.namespace(),
                    repair.name(),
                    DeleteOptions.of(DeleteOptions.Propagation.BACKGROUND, meta.getUid())
                            .at(meta.getResourceVersion()));
        }
        return write(repair, WriteOptions.FOR_REAL);
    }

    private CompletableFuture<Void> write(BudgetRepair repair, WriteOptions options) {
        Function<HasMetadata, Void> done = written -> null;
        if (repair instanceof BudgetRepair.Create create) {
            return cluster.create(Kind.PDB, supported(create.budget()), options).thenApply(done);
        }
        BudgetRepair.Change change = (BudgetRepair.Change) repair;
        return cluster.update(Kind.PDB, change.seen(), supported(change.budget()), options)
                .thenApply(done);
    }

    /** Omits the eviction policy if the cluster does not have that field, because the dry run would reject it. */
    private PodDisruptionBudget supported(PodDisruptionBudget budget) {
        return version.knows(KubernetesFeature.UNHEALTHY_POD_EVICTION)
                ? budget
                : new PodDisruptionBudgetBuilder(budget)
                        .editSpec()
                        .withUnhealthyPodEvictionPolicy(null)
                        .endSpec()
                        .build();
    }

    /** Describes how the repaired PodDisruptionBudgets differ because of the cluster's version, if they do. */
    Optional<String> versionLimit() {
        return Optional.of(KubernetesFeature.UNHEALTHY_POD_EVICTION)
                .filter(feature -> !version.has(feature))
                .map(KubernetesFeature::limit);
    }

    private CompletableFuture<Void> mayDelete(String budget) {
        SelfSubjectAccessReview review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withNamespace(args.namespace())
                .withGroup(Kind.PDB.group())
                .withResource(Kind.PDB.plural())
                .withVerb("delete")
                .withName(budget)
                .endResourceAttributes()
                .endSpec()
                .build();
        return cluster.create(Kind.SELF_SUBJECT_ACCESS_REVIEW, review, WriteOptions.FOR_REAL)
                .thenAccept(response -> {
                    if (response.getStatus() == null
                            || !Boolean.TRUE.equals(response.getStatus().getAllowed())) {
                        throw new KubeException(
                                name(),
                                "delete " + Kind.PDB.named(budget) + " in " + args.namespace(),
                                KubeException.Reason.FORBIDDEN,
                                403,
                                "no permission to delete " + Kind.PDB.plural());
                    }
                });
    }
}
