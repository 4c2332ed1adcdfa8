package io.jenkins.plugins.greyrelease.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class DrainedPodsTest {
    private static Pod pod(String volumes) {
        return new KubernetesSerialization().unmarshal("spec: {volumes: [" + volumes + "]}", Pod.class);
    }

    @Test
    void dumpsDoNotCountAsLocalData() {
        assertThat(DrainedPods.hasEmptyDir(pod("{name: grey-dumps, emptyDir: {}}")))
                .isFalse();
        assertThat(DrainedPods.hasEmptyDir(pod("{name: grey-dumps, emptyDir: {}}, {name: tmp, emptyDir: {}}")))
                .isTrue();
    }
}
