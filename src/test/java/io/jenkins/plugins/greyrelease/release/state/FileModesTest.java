package io.jenkins.plugins.greyrelease.release.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.jenkins.plugins.greyrelease.release.compat.FileModes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FileModesTest {

    private static PodTemplateSpec template(int mode, int itemMode) {
        return new PodTemplateSpecBuilder()
                .withNewSpec()
                .addNewVolume()
                .withName("conf")
                .withNewConfigMap()
                .withDefaultMode(mode)
                .addNewItem("key", itemMode, "path")
                .endConfigMap()
                .endVolume()
                .endSpec()
                .build();
    }

    @Test
    void fortyOfAllModesWereMisread() {
        assertThat(IntStream.range(0, 512).filter(mode -> FileModes.misread(mode) != mode))
                .hasSize(40)
                .contains(100, 107, 200, 307, 400, 407, 504, 507)
                .doesNotContain(108, 109, 110, 256, 420, 508);
        assertThat(FileModes.misread(0770)).isEqualTo(4);
        assertThat(FileModes.misread(0620)).isZero();
    }

    @Test
    void hashOfMisreadModesMatchesOriginalTemplate() {
        String label = TemplateHash.format1Hash(template(4, 0));
        assertThat(TemplateHash.matches(label, template(504, 400))).isTrue();
        assertThat(TemplateHash.matches(label, template(4, 0))).isTrue();
        assertThat(TemplateHash.matches(label, template(505, 400))).isFalse();
        assertThat(TemplateHash.of(template(504, 400))).isEqualTo(TemplateHash.format1Hash(template(504, 400)));
    }

    @Test
    void repairingAModeChangesTheCurrentHash() {
        assertThat(TemplateHash.matches(TemplateHash.of(template(4, 0)), template(504, 400)))
                .isFalse();
    }
}
