package io.jenkins.plugins.greyrelease.release.state;

import java.util.List;
import java.util.Map;

/**
 * The labels that carry a release's state on its two Deployments. They are set in the same write as the change they
 * describe. Labels, not annotations: Kubernetes copies annotations to ReplicaSets, and {@code kubectl rollout undo}
 * would bring them back.
 */
public final class ReleaseLabels {
    /** Field manager and prefix of labels. */
    public static final String MANAGER = "grey-release";

    private static final String PREFIX = MANAGER + "/";

    /** Id of the release. On the stable Deployment this label is the lock. */
    public static final String RELEASE = PREFIX + "release";
    /** {@code stable} or {@code canary}. */
    public static final String TRACK = PREFIX + "track";
    /** {@link ReleasePhase} of the release in this cluster; on the stable Deployment. */
    public static final String PHASE = PREFIX + "phase";
    /** Each new holder of the Lease raises it. On both, so that late writes of the previous holder conflict. */
    public static final String EPOCH = PREFIX + "epoch";
    /** {@code release}, or {@code revert} where the release had ended already and is rolled back. On stable. */
    public static final String MODE = PREFIX + "mode";
    /** First 16 hex digits of the plan's hash. On stable. */
    public static final String PLAN = PREFIX + "plan";
    /** What is being released: first 16 hex digits of the new template's hash. On both. */
    public static final String TARGET = PREFIX + "target";
    /** Hash of the template this Deployment had when we last wrote it: if it differs, somebody else has edited it. */
    public static final String TEMPLATE = PREFIX + "template";
    /** Pods the app wants, stable and canary together (stable alone in surge). On both: it outlives one of them. */
    public static final String DESIRED = PREFIX + "desired";
    /** {@code surge} or {@code replace}, as agreed when it began: autoscalers may come and go meanwhile. On stable. */
    public static final String CAPACITY = PREFIX + "capacity";
    /** {@code spec.replicas} as we last wrote it: if it differs, somebody else has scaled. On both. */
    public static final String WROTE = PREFIX + "wrote";
    /** The highest batch that may run, counted from 1. On canary, in the write that begins the batch. */
    public static final String BATCH = PREFIX + "batch";
    /** How many canary pods this batch allows; batches that are done keep their size. On canary. */
    public static final String ALLOWED = PREFIX + "allowed";
    /** Hash of the template the stable Deployment had when the release began. On stable. */
    public static final String ORIGIN = PREFIX + "origin";
    /**
     * {@code metadata.generation} after we wrote the template: a higher one means that somebody else has edited it. On
     * stable.
     */
    public static final String GENERATION = PREFIX + "generation";
    /**
     * The last steps of the release, see {@link FinishStep}: {@code drain}, {@code handover}, {@code roll} or
     * {@code done}. On stable.
     */
    public static final String STEP = PREFIX + "step";
    /** The highest batch that had its size and served. On stable, in the write that takes the last pod it replaces. */
    public static final String REACHED = PREFIX + "reached";
    /**
     * How many canary pods there were when {@link #REACHED} was written: that many, the oldest, must stay ready. On
     * stable.
     */
    public static final String SETTLED = PREFIX + "settled";
    /** Their restarts at that time: one more fails the batch. On stable. */
    public static final String RESTARTS = PREFIX + "restarts";
    /**
     * The batch whose check has passed, while no later batch has started in this cluster. On stable. See {@link
     * CheckProgress}.
     */
    public static final String PASSED = PREFIX + "passed";

    /** A batch and the share of requests that its check has set, in tenths of a percent: {@code 1-400}. On stable. */
    public static final String SHARE = PREFIX + "share";

    /** A batch and the end of the soak after it, in milliseconds since the epoch. On stable. */
    public static final String SOAK_END = PREFIX + "soak-end";

    /** The labels of a {@link CheckProgress}. */
    public static final List<String> OF_CHECKS = List.of(PASSED, SHARE, SOAK_END);

    /** The release is paused until a person says how to go on, and why: see {@link PauseReason}. On stable. */
    public static final String PAUSED = PREFIX + "paused";

    /** A command from somebody outside the driving process: see {@link CommandLabel}. On stable. */
    public static final String ASKED = PREFIX + "asked";

    /** Pods that may be missing, as agreed for the release: {@code 2}, or {@code 25p} for a percentage. On stable. */
    public static final String UNAVAILABLE = PREFIX + "unavailable";

    /** Pods that the drain of a node is about to evict: see {@code DrainReservation}. On both; not a release's own. */
    public static final String DRAINED = PREFIX + "drained";
    /** Who reserved {@link #DRAINED}. On both. */
    public static final String DRAINED_BY = PREFIX + "drained-by";

    /** On a parked ReplicaSet: an annotation that keeps its labels as JSON. */
    public static final String PARKED = PREFIX + "parked";

    /**
     * On a ReplicaSet: an annotation that says which fields the manifest had that was applied last, see
     * {@code LastApplied}.
     */
    public static final String APPLIED = PREFIX + "applied";

    /** On a ConfigMap that a release brought as configuration: the app that reads it. */
    public static final String CONFIG = PREFIX + "config";

    private ReleaseLabels() {}

    /**
     * The labels of a configuration's ConfigMap.
     *
     * @param release the last one that brought it
     */
    public static Map<String, String> ofConfig(String app, String release) {
        return Map.of(CONFIG, app, RELEASE, release);
    }

    /** Whether a label belongs to a drain's reservation: a release does not clean those up. */
    public static boolean isDrains(String key) {
        return key.equals(DRAINED) || key.equals(DRAINED_BY);
    }

    /** The name of an app's Lease and of its record. */
    public static String own(String app) {
        return MANAGER + "-" + app;
    }
}
