package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;

import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.freeze.RandomFreezes;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the invariants of freezes in random releases of manifests, Helm charts, scripts and commits. */
class FrozenObjectsPropertiesTest {

    static LongStream seeds() {
        return RandomFreezes.seeds(40);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void allWorkloadsWaitInFrozenClusters(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int source = random.nextInt(DeployTool.Type.values().length + 1);
        boolean isManifests = source == DeployTool.Type.values().length;
        HeldRig held = new HeldRig(seed, DeployTool.Type.values()[isManifests ? 0 : source], A, B);
        if (isManifests) {
            held.shop.install();
        } else {
            held.install();
        }
        held.toVersion2();
        Specs specs = isManifests ? held.shop.specs(false) : held.specs();
        held.rig.invariants.releaseStarted("cart");

        String version = RandomFreezes.run(held.rig, specs.build(), random);

        held.assertRuns(A, version);
        held.assertRuns(B, version);
    }
}
