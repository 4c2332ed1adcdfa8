package io.jenkins.plugins.greyrelease.step.release;

import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.choice;
import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.optional;
import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.required;

import io.jenkins.plugins.greyrelease.step.CheckParameters;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;

/** {@code canaryBatch}'s name and parameters. */
public final class CanaryBatchSpec {
    /** The parameter that names a plan. */
    static final String PLAN = "plan";

    /** Releases an app in batches over clusters; the block is the check after each batch. */
    public static final StepSpec CANARY_BATCH = new StepSpec(
            "canaryBatch",
            "Releases an app in batches over clusters; the block runs after each batch and is its check. Clusters"
                    + " where the app is scaled to zero come last, without a check. Where no cluster has a pod, the block"
                    + " runs once, before anything is changed.",
            Optional.empty(),
            List.of(
                    required("app", Type.TEXT, "Name of the Deployment."),
                    optional(
                            "image",
                            Type.TEXT,
                            "",
                            "The new image, with tag or digest; or give 'manifest', 'config' or 'patch'."),
                    optional(
                            "manifest",
                            Type.TEXT,
                            "",
                            "File with the Deployment's YAML, if more changes than the image."),
                    optional(
                            ConfigArgument.NAME,
                            Type.ANY,
                            "the configuration stays",
                            "Folder or file with new configuration; not for secrets. It becomes a ConfigMap, which the"
                                    + " pods read where their template names the ConfigMap APP-config. If it names none,"
                                    + " say where the files belong: from=conf/; mountPath=/etc/shop."),
                    optional(
                            PatchArgument.NAME,
                            Type.ANY,
                            "the pod template stays",
                            "What else changes in the pods: a patch as 'kubectl patch deployment --patch-file' takes it, of"
                                    + " spec.template alone. A file, or the patch itself; not for secrets."),
                    optional("namespace", Type.TEXT, "default", "Where the Deployment lives, in every cluster."),
                    optional(
                            "container",
                            Type.TEXT,
                            "all that run the image of the app",
                            "The one container whose image changes."),
                    optional("clusters", Type.TEXTS, "all that run the app", "Names or 'label:value', in order."),
                    required("batches", Type.BATCHES, "Sizes in order: pods, '25%' of the total, or 'rest'."),
                    ReleaseParameters.SPREAD,
                    ReleaseParameters.MAX_PARALLEL,
                    choice(
                            "capacity",
                            List.of("auto", "replace", "surge"),
                            "auto (surge with an autoscaler), replace (stable shrinks as the canary grows), surge."),
                    optional("maxSurge", Type.AMOUNT, "the Deployment's", "Extra pods at most."),
                    optional(
                            "maxUnavailable",
                            Type.AMOUNT,
                            "0, or the Deployment's where its maxSurge is 0",
                            "Missing pods at most."),
                    optional("minReadySeconds", Type.DURATION, "the Deployment's", "How long a pod is ready to count."),
                    optional("progressDeadline", Type.DURATION, "10m", "How long pods may take to come up."),
                    optional("soak", Type.DURATION, "0", "How long to watch at full size before the old pods go."),
                    choice(
                            "onFailure",
                            List.of("rollback", "pause", "continue"),
                            "What a failed check or failing pods lead to: rollback (everything this release touched),"
                                    + " pause (a person decides), continue (with the next cluster)."),
                    CheckParameters.FAIL_ON_UNSTABLE,
                    choice("onAbort", List.of("rollback", "pause"), "What an abort leads to: rollback or pause."),
                    optional("maxFailedClusters", Type.INTEGER, "0", "How many clusters 'continue' may leave behind."),
                    optional(
                            "traffic",
                            Type.ANY,
                            "left alone",
                            "Sets the weights of the app's HTTPRoutes and GRPCRoutes: 'pods' (the share of the new pods), or"
                                    + " a map: weights (percent for each batch), match (requests that always go to the"
                                    + " new version), users (percent of them for each batch; their ids are decimal,"
                                    + " hexadecimal or text), mirror (percent to copy to it), routes. In a form: weights=5 20 100; match=header X-Canary: yes."),
                    optional("strict", Type.BOOLEAN, "false", "Whether batches beyond the total are an error."),
                    choice(
                            "gitops",
                            List.of("refuse", "handled"),
                            "Apps of Argo CD, Flux or Helm: refuse, or handled (the pipeline writes the version"
                                    + " back)."),
                    optional(
                            PLAN,
                            Type.TEXT,
                            "none",
                            "File that 'grey plan --against live --out' wrote: the release is refused if it is another"
                                    + " one, or if the clusters have changed since."),
                    ReleaseParameters.SUPERSEDE,
                    ReleaseParameters.WITHOUT),
            true);

    private CanaryBatchSpec() {}
}
