package io.jenkins.plugins.greyrelease.release.state;

import java.util.List;
import java.util.Map;

/**
 * The labels that hold a release's state on the stable and the canary Deployment. Each label is set in the same write
 * as the change that it describes. Annotations are unsuitable, because Kubernetes copies them to ReplicaSets and
 * {@code kubectl rollout undo} would restore their old values.
 */
public final class ReleaseLabels {
    /** The name of the Kubernetes field manager. The name is also the prefix of the labels. */
    public static final String MANAGER = "grey-release";

    private static final String PREFIX = MANAGER + "/";

    /** The release ID. On the stable Deployment, this label locks the app against other releases. */
    public static final String RELEASE = PREFIX + "release";
    /** The role of the Deployment, either {@code stable} or {@code canary}. */
    public static final String TRACK = PREFIX + "track";
    /** The {@link ReleasePhase} of the release in this cluster. Set on the stable Deployment. */
    public static final String PHASE = PREFIX + "phase";
    /**
     * A counter that each new holder of the Lease increments. It is set on both Deployments, so that delayed writes
     * from the previous holder fail with a conflict.
     */
    public static final String EPOCH = PREFIX + "epoch";
    /**
     * The direction of the change: normally {@code release}, or {@code revert} if the release had already finished in
     * the cluster and is being rolled back. Set on the stable Deployment.
     */
    public static final String MODE = PREFIX + "mode";
    /** The value of {@link #MODE} while the release is being rolled back in a cluster where it had already finished. */
    public static final String MODE_REVERT = "revert";
    /** The value of {@link #MODE} while the release installs the app in a cluster for the first time. */
    public static final String MODE_INSTALL = "install";

    /** The first 16 hex digits of the plan's hash. Set on the stable Deployment. */
    public static final String PLAN = PREFIX + "plan";
    /** The first 16 hex digits of the new template's hash. Set on both Deployments. */
    public static final String TARGET = PREFIX + "target";
    /**
     * The hash of this Deployment's pod template at the time when the release last updated the Deployment. If the
     * current template has a different hash, another client has edited it.
     */
    public static final String TEMPLATE = PREFIX + "template";
    /**
     * The app's desired pod count. In surge mode, the count covers only the stable Deployment. Otherwise, it covers the
     * stable and canary Deployments together. The label is set on both Deployments, so that the count survives if one
     * of them is deleted.
     */
    public static final String DESIRED = PREFIX + "desired";
    /**
     * The capacity mode, such as {@code surge} or {@code replace}. The mode depends on whether the app has an
     * autoscaler. It is stored when the release starts, so that adding or removing an autoscaler does not change it.
     * Set on the stable Deployment.
     */
    public static final String CAPACITY = PREFIX + "capacity";

    /** The value of {@link #CAPACITY} on a StatefulSet or DaemonSet, which a release never scales. */
    public static final String IN_PLACE = "in-place";

    /** The owner's {@code rollingUpdate} settings, saved on a held StatefulSet. */
    public static final String STRATEGY = PREFIX + "strategy";

    /** The partition that the release last wrote to a StatefulSet. */
    public static final String PARTITION = PREFIX + "partition";

    /** The UID of the pod that is replaced next. Node drains and other releases count that pod as gone. */
    public static final String REPLACING = PREFIX + "replacing";

    /** The value of {@link #CAPACITY} for a Deployment that cannot run two versions, and so has no canary. */
    public static final String CAPACITY_RECREATE = "recreate";

    /**
     * Set by the write that lets Kubernetes recreate the pods with the target template. The value is the revision
     * number that this template had before, or 0 if it is new.
     */
    public static final String RECREATED = PREFIX + "recreated";

    /** The owner's strategy, while Kubernetes recreates the pods. Set on the stable Deployment. */
    public static final String RECREATING = PREFIX + "recreating";

    /** The owner's {@code revisionHistoryLimit}, while the release has raised it to keep the old ReplicaSet. */
    public static final String HISTORY_LIMIT = PREFIX + "history-limit";

    /** A label on a ReplicaSet that names the release that recreated the pods with it. It stays after the release. */
    public static final String RECREATED_BY = PREFIX + "recreated-by";
    /**
     * The {@code spec.replicas} that the release last wrote. A mismatch means that another client has scaled the
     * Deployment. Set on both Deployments.
     */
    public static final String WROTE = PREFIX + "wrote";
    /**
     * The number of the highest batch that is allowed to run, counted from 1. Set on the canary Deployment by the write
     * that starts the batch.
     */
    public static final String BATCH = PREFIX + "batch";
    /**
     * The number of canary pods that the current batch allows. A completed batch keeps its size. Set on the canary
     * Deployment.
     */
    public static final String ALLOWED = PREFIX + "allowed";
    /**
     * The hash of the pod template that the stable Deployment had when the release started. Set on the stable
     * Deployment.
     */
    public static final String ORIGIN = PREFIX + "origin";
    /**
     * The value of {@code metadata.generation} after the release wrote the pod template. A higher generation means that
     * another client has edited the Deployment. Set on the stable Deployment.
     */
    public static final String GENERATION = PREFIX + "generation";
    /**
     * The current {@link FinishStep}: {@code drain}, {@code handover}, {@code roll} or {@code done}. Set on the stable
     * Deployment.
     */
    public static final String STEP = PREFIX + "step";
    /**
     * The highest batch whose pods have all been serving. The label is set on the stable Deployment, in the write that
     * removes the last old pod of that batch.
     */
    public static final String REACHED = PREFIX + "reached";
    /**
     * The number of canary pods at the time when {@link #REACHED} was written. If the value is n, the n oldest canary
     * pods must stay ready from then on. Set on the stable Deployment.
     */
    public static final String SETTLED = PREFIX + "settled";
    /**
     * The total restart count of the {@link #SETTLED} pods at the time when that label was written. If one of those
     * pods restarts again, the batch fails. Set on the stable Deployment.
     */
    public static final String RESTARTS = PREFIX + "restarts";
    /**
     * The number of the batch whose check has passed. It matters only until the next batch starts in this cluster. Set
     * on the stable Deployment; see {@link CheckProgress}.
     */
    public static final String PASSED = PREFIX + "passed";

    /**
     * A batch number and the traffic share that the batch's check has set, such as {@code 1-400}. The share is in
     * tenths of a percent. Set on the stable Deployment.
     */
    public static final String SHARE = PREFIX + "share";

    /**
     * A batch number and the end time of the soak after that batch, in milliseconds since the Unix epoch. Set on the
     * stable Deployment.
     */
    public static final String SOAK_END = PREFIX + "soak-end";

    /** The labels of a {@link CheckProgress}. */
    public static final List<String> OF_CHECKS = List.of(PASSED, SHARE, SOAK_END);

    /** Marks the release as paused and holds the {@link PauseReason}. Set on the stable Deployment. */
    public static final String PAUSED = PREFIX + "paused";

    /**
     * Set on each locked workload while the release waits for a freeze in any cluster. It allows a failover to roll the
     * release back. It stays during a rollback, so that an interrupted failover can be run again.
     */
    public static final String AWAITS_FREEZE = PREFIX + "awaits-freeze";

    /**
     * A command that another process has sent to the release's owner; see {@link CommandLabel}. Set on the stable
     * Deployment.
     */
    public static final String ASKED = PREFIX + "asked";

    /** The release's maxUnavailable, such as {@code 2}, or {@code 25p} for 25 %. Set on the stable Deployment. */
    public static final String UNAVAILABLE = PREFIX + "unavailable";

    /**
     * The number of pods that a node drain is about to evict; see {@code DrainReservation}. The drain, not the release,
     * sets this label on both Deployments.
     */
    public static final String DRAINED = PREFIX + "drained";
    /** The name of the node maintenance that set {@link #DRAINED}. Set on both Deployments. */
    public static final String DRAINED_BY = PREFIX + "drained-by";

    /** The ID of the maintenance that has cordoned a node. */
    public static final String MAINTENANCE = PREFIX + "maintenance";

    /** The progress of a node in its maintenance. */
    public static final String MAINTENANCE_PHASE = PREFIX + "maintenance-phase";

    /** An annotation on a node in maintenance: the unplanned restarts of its DaemonSet pods before the cordon. */
    public static final String RESTARTS_AT_CORDON = PREFIX + "maintenance-restarts";

    /** An annotation on a node: the restarts of its DaemonSet pods during maintenances. It stays afterwards. */
    public static final String PLANNED_RESTARTS = PREFIX + "planned-restarts";

    /** Set on a DaemonSet while its release waits only for nodes in maintenance. It suspends the progress deadline. */
    public static final String AWAITS_MAINTENANCE = PREFIX + "awaits-maintenance";

    /**
     * An annotation that saves a ReplicaSet's labels as JSON while the release has temporarily removed them. Such a
     * ReplicaSet is called "parked".
     */
    public static final String PARKED = PREFIX + "parked";

    /** An annotation on a ReplicaSet that lists the fields of the last applied manifest; see {@code LastApplied}. */
    public static final String APPLIED = PREFIX + "applied";

    /** A label on each ConfigMap that a release creates. Its value is the name of the app that reads the ConfigMap. */
    public static final String CONFIG = PREFIX + "config";

    /** How far the release has applied or restored the other objects of its manifests. Set on the stable Deployment. */
    public static final String OBJECTS = PREFIX + "objects";

    /** The name of the app whose release has locked this Deployment, if the Deployment is not that app's own. */
    public static final String LEADER = PREFIX + "leader";

    /** An annotation that names the release that last applied an object. It stays after the release has ended. */
    public static final String APPLIED_BY = PREFIX + "applied-by";

    /** An annotation that makes the app's pod template a new revision if a release changes only other objects. */
    public static final String MANIFESTS = PREFIX + "manifests";

    /**
     * An annotation on a Deployment that a release has created. Its value is {@link #INCOMPLETE} until a release has
     * passed all its checks, and then the ID of that release.
     */
    public static final String INSTALLED_BY = PREFIX + "installed-by";

    public static final String INCOMPLETE = "incomplete";

    /** A label on each Secret that holds a journal. Its value is the name of the app. */
    public static final String JOURNAL = PREFIX + "journal";

    /** The {@link HoldState} of a Deployment whose new version another tool applies. */
    public static final String HOLD = PREFIX + "hold";

    /** The last command of that tool, and whether it has ended. Set on the app's Deployment. */
    public static final String COMMAND = PREFIX + "command";

    /** An annotation on an object that Helm must not delete until the release has ended. */
    public static final String KEPT = PREFIX + "kept";

    /** On a locked member of a release group: the group's release ID. */
    public static final String GROUP = PREFIX + "group";

    private ReleaseLabels() {}

    /**
     * Returns the labels for a ConfigMap that a release creates.
     *
     * @param release the ID of the last release that included this configuration
     */
    public static Map<String, String> ofConfig(String app, String release) {
        return Map.of(CONFIG, app, RELEASE, release);
    }

    /** Whether a node drain owns this label. A release does not remove such labels when it cleans up. */
    public static boolean isDrainLabel(String key) {
        return key.equals(DRAINED) || key.equals(DRAINED_BY);
    }

    /** Returns the name that is used for both the app's Lease and its release record ConfigMap. */
    public static String objectName(String app) {
        return MANAGER + "-" + app;
    }
}
