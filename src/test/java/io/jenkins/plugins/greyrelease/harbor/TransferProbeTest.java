package io.jenkins.plugins.greyrelease.harbor;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.harbor.SyncRequest.Via;
import io.jenkins.plugins.greyrelease.image.Digest;
import io.jenkins.plugins.greyrelease.image.copy.CopyProgress;
import io.jenkins.plugins.greyrelease.simulator.registry.SampleImage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TransferProbeTest {
    private final Two two = new Two();

    @Test
    void countsTheBlobsThatSomebodyElseBrings() {
        SampleImage whole = SampleImage.of("large", 1000, 2000, 4000);
        two.test.put(Two.REPOSITORY, "2.0", whole);
        // The same seed gives the same leading layers.
        two.gd9.put(Two.REPOSITORY, "before", SampleImage.of("large", 1000));
        SyncRequest request = new SyncRequest(
                Two.REPOSITORY,
                Digest.of(whole.digest()),
                List.of(),
                Via.REPLICATION,
                Duration.ofHours(1),
                Optional.empty(),
                false);

        TransferProbe arriving = two.await(TransferProbe.of(
                two.site(two.test).registry(), two.site(two.gd9).registry(), request, two.time));
        CopyProgress before = two.await(arriving.look());
        two.gd9.put(Two.REPOSITORY, "meanwhile", SampleImage.of("large", 1000, 2000));
        CopyProgress meanwhile = two.await(arriving.look());
        two.gd9.put(Two.REPOSITORY, "2.0", whole);
        CopyProgress after = two.await(arriving.look());

        assertThat(before.bytes()).isZero();
        assertThat(before.total()).isEqualTo(whole.size() - 1000);
        assertThat(meanwhile.bytes()).isEqualTo(2000);
        assertThat(after.bytes()).isEqualTo(after.total());
    }
}
