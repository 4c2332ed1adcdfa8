package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;
import java.util.stream.Stream;

/** The values of the label {@link ReleaseLabels#OBJECTS}. */
public enum ObjectsStage {
    /** No object has been written. */
    PENDING,
    /** Objects are being written. A write might still be in flight, even if its sender has crashed. */
    APPLYING,
    /** Like {@link #APPLYING}, but only routes remain. They wait for the pods of new Deployments. */
    WAITING,
    /** No write that applies an object can succeed any more. */
    APPLIED,
    /** The objects could not be restored before the pods, so they are restored after the pods. */
    DEFERRED,
    /** The rollback has reported the objects that it leaves behind. */
    REPORTED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Reads the label. An unknown value maps to {@link #APPLYING}, in which nothing is assumed about the objects. */
    public static ObjectsStage of(HasMetadata stable) {
        String label = Workloads.label(stable, ReleaseLabels.OBJECTS);
        return Stream.of(values())
                .filter(each -> each.label().equals(label))
                .findFirst()
                .orElse(APPLYING);
    }
}
