package io.jenkins.plugins.greyrelease.jenkins.stage;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import groovy.lang.Closure;
import groovy.lang.GroovyObject;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One call of a release step through {@code ReleaseScript.groovy}. The step receives the user's arguments unchanged, so
 * that it records and validates them as usual. It finds this object with {@link #current()} instead.
 */
public final class StagedCall implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final ThreadLocal<StagedCall> STARTING = new ThreadLocal<>();

    @CheckForNull
    private final Closure<?> block;

    /** The arguments without the block. They are needed only until the step has started. */
    private final transient List<Object> arguments;

    private ReleaseStages stages;

    /** @param given the arguments, with the user's block last. Groovy passes a single null argument as a null array */
    public StagedCall(@CheckForNull Object[] given) {
        List<Object> all = Arrays.asList(given == null ? new Object[] {null} : given);
        block = !all.isEmpty() && all.get(all.size() - 1) instanceof Closure<?> last ? last : null;
        arguments = block == null ? all : all.subList(0, all.size() - 1);
    }

    /** Returns the call that is starting a step on this thread; empty if the step was called directly. */
    public static Optional<StagedCall> current() {
        return Optional.ofNullable(STARTING.get());
    }

    /**
     * Calls the step with another block. The {@code $} stops Jenkins from warning that a call of this method ended in a
     * step of a different name.
     */
    public Object $invoke(GroovyObject steps, String step, Closure<?> stage) {
        List<Object> replaced = new ArrayList<>(arguments);
        replaced.add(stage);
        STARTING.set(this);
        try {
            return steps.invokeMethod(step, replaced.toArray());
        } finally {
            STARTING.remove();
        }
    }

    /** Whether the user gave the step a block. */
    public boolean hasBlock() {
        return block != null;
    }

    @CheckForNull
    public Closure<?> getBlock() {
        return block;
    }

    /** @param app the name of the app or release group */
    public ReleaseStages createStages(StagedRelease release, String app) {
        stages = new ReleaseStages(release, app);
        return stages;
    }

    public String getStageName() {
        return stages.name();
    }
}
