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
 * The next thing to do in one cluster. A write carries the resourceVersion of the object that was read, so that each is
 * a single call.
 */
public sealed interface RolloutAction {

    /** An action that changes the cluster, in one API call; only {@link Together} takes several. */
    sealed interface Write extends RolloutAction {
        /** In words, for the log: {@code scale canary cart-x7f2 from 1 to 3 (batch 2 of 3)}. */
        String why();

        /** The same as a message. */
        default Message message() {
            return Message.plain(why());
        }

        /**
         * Whether it must be decided again from a live read just before, because it lowers capacity, deletes, or is a
         * step of the hand-over.
         */
        boolean needsLiveRead();

        /** The kind of event that reports it; most writes are {@link ReleaseEvent.Kind#WROTE}. */
        default ReleaseEvent.Kind says() {
            return ReleaseEvent.Kind.WROTE;
        }

        /** The calls that it takes. */
        default List<Write> calls() {
            return List.of(this);
        }
    }

    /**
     * Writes to different objects that are sent side by side. Any of them may fail and any order must be right: whoever
     * decides next sees which were done.
     */
    record Together(List<Write> calls) implements Write {
        public Together {
            calls = List.copyOf(calls);
        }

        /** The action for these writes; empty if there are none. */
        public static Optional<RolloutAction> of(List<Write> writes) {
            return writes.size() < 2 ? writes.stream().findFirst().map(one -> one) : Optional.of(new Together(writes));
        }

        @Override
        public String why() {
            return calls.get(0).why() + ", and " + (calls.size() - 1) + " more such writes";
        }

        @Override
        public boolean needsLiveRead() {
            return calls.stream().anyMatch(Write::needsLiveRead);
        }
    }

    /** Creates an object. */
    record Create<T extends HasMetadata>(Kind<T> kind, T object, String why, boolean needsLiveRead) implements Write {}

    /**
     * Makes sure that a ConfigMap is there whose name says its content: creates it, or gives the one that is there the
     * labels of this one.
     */
    record Provide(ConfigMap object, String why) implements Write {
        @Override
        public boolean needsLiveRead() {
            return false;
        }
    }

    /**
     * Changes only those fields of an object that differ between the one that was read and the one that is wanted.
     *
     * @param last whether the release leaves the object with it as it found it
     */
    record Update<T extends HasMetadata>(
            Kind<T> kind,
            T seen,
            T object,
            Message message,
            boolean needsLiveRead,
            ReleaseEvent.Kind says,
            boolean last)
            implements Write {
        @Override
        public String why() {
            return message.text();
        }

        public Update(Kind<T> kind, T seen, T object, String why, boolean needsLiveRead, ReleaseEvent.Kind says) {
            this(kind, seen, object, Message.plain(why), needsLiveRead, says, false);
        }

        public Update(Kind<T> kind, T seen, T object, String why, boolean needsLiveRead) {
            this(kind, seen, object, why, needsLiveRead, ReleaseEvent.Kind.WROTE);
        }
    }

    /** Patches an object; the body carries the resourceVersion that was read. */
    record Change<T extends HasMetadata>(
            Kind<T> kind,
            String namespace,
            String name,
            Patch patch,
            String why,
            boolean needsLiveRead,
            ReleaseEvent.Kind says)
            implements Write {}

    /** Deletes an object, with UID and resourceVersion as preconditions. */
    record Delete<T extends HasMetadata>(
            Kind<T> kind, String namespace, String name, DeleteOptions options, String why, boolean needsLiveRead)
            implements Write {}

    /**
     * Nothing to do until something changes.
     *
     * @param message what it waits for
     * @param atMost decide again after this long even if nothing changed (a deadline, a soak); zero: no limit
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
     * The goal is reached.
     *
     * @param end what was reached; {@link RolloutGoal.Back} may be answered with {@code NEW} where the hand-over had
     *     begun, and {@link RolloutGoal.Grow} with {@code OLD} where the cluster was already rolling back
     * @param message what was reached, for the log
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

    /** What a cluster has reached. */
    enum End {
        /** The cluster is locked; nothing else was done. */
        CLAIMED,
        /** The cluster is locked for a later turn; nothing else was done. */
        RESERVED,
        /** The release is paused, and the cluster's label says so. */
        PAUSED,
        /** All canary pods of the batch serve, and stable has as many fewer. */
        BATCH,
        /** The cluster has ended on the new template; nothing of the release is left in it. */
        NEW,
        /**
         * The rollback is done here; only the lock is left, until the labels of all clusters say that the release rolls
         * back.
         */
        RETURNED,
        /** The cluster is on the old template; nothing of the release is left in it. */
        OLD
    }

    /** The canary failed: pods that do not come up, crash, or turn unready. {@code onFailure} says what follows. */
    record Failed(Message message) implements RolloutAction {
        public Failed(String why) {
            this(Message.plain(why));
        }

        /** The message in English. */
        public String why() {
            return message.text();
        }
    }

    /**
     * Something that only a person can settle, such as an edit by somebody else: the release pauses here. The next
     * decision may go on when the cluster's state has changed.
     *
     * @param code short, fit for a label value
     * @param why what was found and what the choices are
     */
    record Stop(String code, String why) implements RolloutAction {
        /** The code of a stop that nothing here can end: another process drives the release. */
        public static final String TAKEN_OVER = "taken-over";

        /** The code of a stop because the stable Deployment has the labels of another release. */
        public static final String LOCKED = "locked";

        /** {@code holder} drives the app's release in a cluster now. */
        public static Stop takenOver(String app, String cluster, String holder) {
            return new Stop(
                    TAKEN_OVER,
                    "another process drives the release of " + app + " in " + cluster + ": " + holder
                            + ". Nothing is written from here any more; if that one has ended, run it again to go on");
        }

        public boolean takenOver() {
            return code.equals(TAKEN_OVER);
        }
    }
}
