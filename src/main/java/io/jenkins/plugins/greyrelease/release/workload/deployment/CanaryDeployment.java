package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.template.LastApplied;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the canary Deployment. It has the new pod template and zero replicas, and copies the stable Deployment's
 * selector, pod labels and strategy. Labels and annotations that other controllers use to recognise their own objects
 * are not copied.
 */
public final class CanaryDeployment {
    /** The annotation that stops Argo CD from pruning the canary, which is not in the Git repository. */
    static final String SYNC_OPTIONS = "argocd.argoproj.io/sync-options";

    /**
     * The value that turns off the Progressing condition, which costs the rate-limited deployment controller extra
     * status updates. The release enforces its own deadline in {@link CanaryHealth}.
     */
    private static final int NO_PROGRESS_DEADLINE = Integer.MAX_VALUE;

    private static final String INSTANCE = "app.kubernetes.io/instance";
    private static final List<String> OWNED_PREFIXES = List.of(
            "kubectl.kubernetes.io/",
            "deployment.kubernetes.io/",
            "argocd.",
            "meta.helm.sh/",
            "helm.sh/",
            "fluxcd.io/");
    private static final List<String> OWNED_PARTS = List.of(".fluxcd.io/", ".weave.works/");

    private CanaryDeployment() {}

    /** Builds the initial canary, with zero replicas. */
    static Deployment build(DeploymentView view) {
        return build(view.stable(), view.oldPods().sets(), view.settings(), view.desired());
    }

    /**
     * Builds the canary from explicit inputs, for preflight's dry run.
     *
     * @param owned the stable Deployment's ReplicaSets
     */
    public static Deployment build(Deployment stable, List<ReplicaSet> owned, RolloutSettings settings, int desired) {
        String target = TemplateHash.of(settings.template());
        Map<String, String> labels =
                allowed(stable.getMetadata().getLabels(), stable.getSpec().getSelector());
        labels.put(ReleaseLabels.RELEASE, settings.release());
        labels.put(ReleaseLabels.TRACK, "canary");
        labels.put(ReleaseLabels.EPOCH, Integer.toString(settings.epoch()));
        labels.put(ReleaseLabels.TARGET, target);
        labels.put(ReleaseLabels.TEMPLATE, target);
        labels.put(ReleaseLabels.DESIRED, Integer.toString(desired));
        labels.put(ReleaseLabels.WROTE, "0");
        Map<String, String> annotations =
                allowed(stable.getMetadata().getAnnotations(), stable.getSpec().getSelector());
        annotations.put(SYNC_OPTIONS, "Prune=false");
        // The deployment controller would otherwise store this value in an extra status update. It never copies the
        // annotation to a ReplicaSet, so the app's rollout history is not affected.
        annotations.put(Deployments.REVISION, "1");
        if (HoldState.of(stable) != HoldState.NONE) {
            // If Argo CD tracks objects by a label of the selector, it would otherwise report the app as OutOfSync.
            annotations.put("argocd.argoproj.io/compare-options", "IgnoreExtraneous");
        }
        // Annotate the canary with the list of fields that the release applies. The deployment controller copies the
        // annotation to the ReplicaSet, where it remains after the canary is deleted.
        LastApplied.note(settings.applied(), stable, Deployments.asRevisions(owned))
                .ifPresent(note -> annotations.put(ReleaseLabels.APPLIED, note));
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName(settings.canaryName())
                .withNamespace(settings.namespace())
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpecLike(stable.getSpec())
                .withReplicas(0)
                .withPaused(null)
                .withMinReadySeconds((int) settings.minReady().toSeconds())
                .withProgressDeadlineSeconds(NO_PROGRESS_DEADLINE)
                .withTemplate(settings.template())
                .endSpec()
                .build();
    }

    /** Filters out the labels or annotations that belong to other controllers or to this tool. */
    static Map<String, String> allowed(Map<String, String> all, LabelSelector selector) {
        Map<String, String> kept = new TreeMap<>();
        if (all != null) {
            all.forEach((key, value) -> {
                if (isAllowed(key, value, selector)) {
                    kept.put(key, value);
                }
            });
        }
        return kept;
    }

    private static boolean isAllowed(String key, String value, LabelSelector selector) {
        boolean selected =
                selector.getMatchLabels() != null && selector.getMatchLabels().containsKey(key);
        if (key.equals(INSTANCE) || key.equals("app.kubernetes.io/managed-by") && value.equals("Helm")) {
            return selected;
        }
        return !key.startsWith(ReleaseLabels.MANAGER + "/")
                // Also drop the labels and annotations that a failover sets, which apply only to the stable Deployment.
                && !key.contains("." + ReleaseLabels.MANAGER + "/")
                && OWNED_PREFIXES.stream().noneMatch(key::startsWith)
                && OWNED_PARTS.stream().noneMatch(key::contains);
    }
}
