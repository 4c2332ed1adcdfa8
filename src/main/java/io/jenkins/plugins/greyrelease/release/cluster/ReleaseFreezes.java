package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeReader;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * What the clusters of one release share about freezes. Clusters that go through their waves together all wait if one
 * of them is frozen.
 *
 * <p>Confined to the release's executor.
 */
public final class ReleaseFreezes {
    private final ReleaseSpec spec;
    private final FreezeReader reader;
    private final BooleanSupplier isRollingBack;
    private final Set<String> waiting = new HashSet<>();
    private final Set<Runnable> listeners = new LinkedHashSet<>();

    public ReleaseFreezes(ReleaseSpec spec, ProcessContext process, BooleanSupplier isRollingBack) {
        this.isRollingBack = isRollingBack;
        this.spec = spec;
        this.reader = new FreezeReader(spec, process.strategy(spec), process.scheduler());
    }

    ReleaseSpec spec() {
        return spec;
    }

    public FreezeReader reader() {
        return reader;
    }

    /** The rollback of a traffic lane can first have to complete a promotion, which no freeze may block. */
    boolean isRollingBack() {
        return isRollingBack.getAsBoolean();
    }

    /** Whether a frozen cluster keeps the other clusters from their next batch. */
    boolean holdsWave() {
        return !waiting.isEmpty() && spec.batches().spread() != Spread.SEQUENCE;
    }

    void setWaiting(String cluster, boolean waits) {
        boolean before = holdsWave();
        if (waits) {
            waiting.add(cluster);
        } else {
            waiting.remove(cluster);
        }
        if (holdsWave() != before) {
            List.copyOf(listeners).forEach(Runnable::run);
        }
    }

    /** Calls the listener when {@link #holdsWave} changes, until the returned action is run. */
    Runnable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
