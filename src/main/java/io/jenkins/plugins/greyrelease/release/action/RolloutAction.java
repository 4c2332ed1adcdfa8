package io.jenkins.plugins.greyrelease.release.action;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The next action in one cluster. An action that writes an object includes the resourceVersion that was read, so the
 * write needs only one API call.
 */
public sealed interface RolloutAction {

    /**
     * An action that changes the cluster. Each write is one API call, except {@link Together}, which makes several
     * calls.
     */
    sealed interface Write extends RolloutAction {
        /** Returns a description for the log, such as {@code creating canary Deployment cart-x7f2 with 0 replicas}. */
        String reason();

        /** Returns the description as a message. */
        default Message message() {
            return Message.plain(reason());
        }

        /**
         * Whether the write must be confirmed by an uncached read just before it is sent. This applies to writes that
         * lower capacity, delete an object, or hand the canary's ReplicaSet over to the stable Deployment.
         */
        boolean needsLiveRead();

        /** Returns the kind of event that reports the write, usually {@link ReleaseEvent.Kind#WROTE}. */
        default ReleaseEvent.Kind eventKind() {
            return ReleaseEvent.Kind.WROTE;
        }

        /** Returns the individual API calls. */
        default List<Write> calls() {
            return List.of(this);
        }
    }

    /**
     * Concurrent writes to different objects. Any of the writes can fail, and they must be safe in any order. The next
     * reconciliation reads the cluster and so detects which writes succeeded.
     */
    record Together(List<Write> calls) implements Write {
        public Together {
            calls = List.copyOf(calls);
        }

        /** Combines the writes into one action; returns empty if there are none. */
        public static Optional<RolloutAction> of(List<Write> writes) {
            return writes.size() < 2 ? writes.stream().findFirst().map(one -> one) : Optional.of(new Together(writes));
        }

        @Override
        public String reason() {
            return calls.get(0).reason() + " (and " + (calls.size() - 1) + " more in parallel)";
        }

        @Override
        public boolean needsLiveRead() {
            return calls.stream().anyMatch(Write::needsLiveRead);
        }
    }

    /** Creates an object. */
    record Create<T extends HasMetadata>(Kind<T> kind, T object, String reason, boolean needsLiveRead)
            implements Write {}

    /** Ensures that a content-addressed ConfigMap exists: creates it, or updates the labels of the existing one. */
    record Provide(ConfigMap object, String reason) implements Write {
        @Override
        public boolean needsLiveRead() {
            return false;
        }
    }

    /**
     * Changes only the fields that differ between the observed and the desired object.
     *
     * @param last whether this write restores the object to its state before the release
     */
    record Update<T extends HasMetadata>(
            Kind<T> kind,
            T observed,
            T object,
            Message message,
            boolean needsLiveRead,
            ReleaseEvent.Kind eventKind,
            boolean last)
            implements Write {
        @Override
        public String reason() {
            return message.text();
        }

        public Update(
                Kind<T> kind, T observed, T object, String reason, boolean needsLiveRead, ReleaseEvent.Kind eventKind) {
            this(kind, observed, object, Message.plain(reason), needsLiveRead, eventKind, false);
        }

        public Update(Kind<T> kind, T observed, T object, String reason, boolean needsLiveRead) {
            this(kind, observed, object, reason, needsLiveRead, ReleaseEvent.Kind.WROTE);
        }
    }

    /** Patches an object; the body carries the resourceVersion that was read. */
    record Change<T extends HasMetadata>(
            Kind<T> kind,
            String namespace,
            String name,
            Patch patch,
            String reason,
            boolean needsLiveRead,
            ReleaseEvent.Kind eventKind)
            implements Write {}

    /** Deletes an object, with UID and resourceVersion as preconditions. */
    record Delete<T extends HasMetadata>(
            Kind<T> kind, String namespace, String name, DeleteOptions options, String reason, boolean needsLiveRead)
            implements Write {}

    /**
     * Waits until something changes.
     *
     * @param message the reason for waiting
     * @param atMost the time after which to reconcile again even without a change, for example at a deadline or at the
     *     end of the soak; zero for no limit
     */
    record Wait(Message message, Duration atMost) implements RolloutAction {
        public Wait(String what, Duration atMost) {
            this(Message.plain(what), atMost);
        }

        /** The message in English. */
        public String what() {
            return message.text();
        }
    }

    /**
     * The cluster has reached its {@link RolloutGoal}.
     *
     * @param end the resulting state. {@link RolloutGoal.Back} can result in {@code NEW} if the stable Deployment had
     *     already started to adopt the canary's pods. {@link RolloutGoal.Grow} can result in {@code OLD} if the cluster
     *     was already rolling back
     * @param message a description for the log
     */
    record Reached(End end, Message message) implements RolloutAction {

        public Reached(End end, String what) {
            this(end, Message.plain(what));
        }

        /** The message in English. */
        public String what() {
            return message.text();
        }
    }

    /** The state that a cluster has reached. */
    enum End {
        /** The cluster is locked; nothing else was done. */
        CLAIMED,
        /**
         * The app is locked in this cluster so that the new version can be deployed here later. Nothing else was done.
         */
        RESERVED,
        /** The release is paused, and the pause label is set in the cluster. */
        PAUSED,
        /**
         * All canary pods of the batch are serving, and the stable Deployment has been scaled down by the same number.
         */
        BATCH,
        /** The cluster runs the new pod template, and the release's labels and temporary objects have been removed. */
        NEW,
        /** The cluster runs the new pod template. The app stays locked until its release group ends. */
        KEPT,
        /**
         * The rollback is done in this cluster. The app stays locked until the rollback is recorded in the labels of
         * every cluster.
         */
        RETURNED,
        /** The cluster runs the old pod template, and the release's labels and temporary objects have been removed. */
        OLD
    }

    /**
     * The canary failed: its pods do not start, crash, or become unready. {@code onFailure} determines the reaction.
     */
    record Failed(Message message) implements RolloutAction {
        public Failed(String reason) {
            this(Message.plain(reason));
        }

        /** The message in English. */
        public String explanation() {
            return message.text();
        }
    }

    /**
     * Pauses the release because of a problem that only a user can resolve, such as an edit by another client. The
     * release can continue at a later reconciliation if the cluster's state has changed.
     *
     * @param code a short code that is valid as a label value
     * @param explanation the problem and the user's options
     */
    record Stop(String code, String explanation) implements RolloutAction {
        /** The code for a release that another process has taken over. This process stops permanently. */
        public static final String TAKEN_OVER = "taken-over";

        /** The code for a release that has stopped because the stable Deployment has the labels of another release. */
        public static final String LOCKED = "locked";

        /** Returns the action that stops this process after {@code holder} has taken over the release in a cluster. */
        public static Stop takenOver(String app, String cluster, String holder) {
            return new Stop(
                    TAKEN_OVER,
                    "another process (" + holder + ") has taken over the release of " + app + " in " + cluster
                            + ". This process will make no further changes. If the other"
                            + " process has exited, run the release again to resume it");
        }

        public boolean takenOver() {
            return code.equals(TAKEN_OVER);
        }
    }
}
