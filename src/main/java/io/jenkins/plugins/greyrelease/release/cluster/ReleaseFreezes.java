package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeReader;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import java.util.function.BooleanSupplier;

/**
 * What the clusters of one release share about freezes. Clusters that go through their waves together all wait if one
 * of them is frozen, and so do the members of a release group.
 *
 * <p>Confined to the release's executor.
 */
public final class ReleaseFreezes {
    private final ReleaseSpec spec;
    private final FreezeReader reader;
    private final BooleanSupplier isRollingBack;
    private final FreezeWaits waits;

    public ReleaseFreezes(ReleaseSpec spec, ProcessContext process, BooleanSupplier isRollingBack, FreezeWaits waits) {
        this.waits = waits;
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

    /** Whether a freeze keeps the other clusters, or the other members of the group, from their next batch. */
    boolean holdsWave() {
        return waits.isWaiting()
                && !isRollingBack()
                && (spec.memberOf().isPresent() || spec.batches().spread() != Spread.SEQUENCE);
    }

    FreezeWaits waits() {
        return waits;
    }
}
