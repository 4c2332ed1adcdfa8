package io.jenkins.plugins.greyrelease.kube.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LazyFieldsTest {
    private static final String POD = """
            {"metadata": {"name": "a", "labels": null, "ownerReferences": [{"name": "rs"}]},
             "spec": {"containers": [{"name": "c", "resources": {"limits": {"cpu": "500m"}}, "livenessProbe": null,
                                      "ports": null}],
                      "volumes": [{"name": "v", "secret": {"secretName": "s"}}, null]}}""";

    @Test
    void resultEqualsDefaultJacksonResult() throws IOException {
        Pod pod = lazy().readValue(POD, Pod.class);
        assertThat(pod).isEqualTo(new ObjectMapper().readValue(POD, Pod.class));
        assertThat(pod.getSpec().getVolumes().get(0).getSecret().getSecretName())
                .isEqualTo("s");
        assertThat(pod.getSpec().getContainers().get(0).getResources().getLimits())
                .containsEntry("cpu", new Quantity("500m"));
    }

    @Test
    void introspectsOnlyClassesOfPresentFields() throws IOException {
        Set<String> seen = new HashSet<>();
        ObjectMapper mapper = lazy();
        mapper.registerModule(new SimpleModule("seen").setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public BeanDeserializerBuilder updateBuilder(
                    DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
                seen.add(bean.getBeanClass().getSimpleName());
                return builder;
            }
        }));
        mapper.readValue(POD, Pod.class);
        assertThat(seen).contains("Pod", "SecretVolumeSource").doesNotContain("CSIVolumeSource", "PodStatus");
    }

    private static ObjectMapper lazy() {
        return new ObjectMapper().registerModule(LazyFields.module());
    }
}
