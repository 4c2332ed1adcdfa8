package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;

/** Reads the fields and labels that are specific to Deployments and their ReplicaSets. */
public final class Deployments {
    /** The annotation in which the deployment controller stores the revision number. */
    public static final String REVISION = "deployment.kubernetes.io/revision";

    private Deployments() {}

    /** Whether the release has paused this canary in order to hand its ReplicaSet over to the stable Deployment. */
    static boolean handingOver(Deployment canary) {
        return FinishStep.HANDOVER.label().equals(Workloads.label(canary, ReleaseLabels.STEP));
    }

    /** The revision number; 0 if it has none. */
    public static long revision(ReplicaSet set) {
        try {
            return Workloads.annotation(set, REVISION).map(Long::parseLong).orElse(0L);
        } catch (NumberFormatException e) {
            // As in Kubernetes' Revision function, a non-numeric value counts as 0.
            return 0;
        }
    }

    static WorkloadRevision asRevision(ReplicaSet set) {
        return new WorkloadRevision(set, revision(set), set.getSpec().getTemplate());
    }

    static List<WorkloadRevision> asRevisions(List<ReplicaSet> sets) {
        return sets.stream().map(Deployments::asRevision).toList();
    }

    /** Casts the revisions of a snapshot to ReplicaSets. The workload must be a Deployment. */
    static List<ReplicaSet> replicaSets(List<? extends HasMetadata> revisions) {
        return revisions.stream().map(ReplicaSet.class::cast).toList();
    }

    static String hash(ReplicaSet set) {
        return Workloads.label(set, TemplateHash.POD_TEMPLATE_HASH);
    }
}
