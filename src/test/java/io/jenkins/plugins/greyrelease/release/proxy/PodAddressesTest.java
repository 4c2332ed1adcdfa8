package io.jenkins.plugins.greyrelease.release.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodAddressesTest {
    private static final Service CART = Serialization.unmarshal("""
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "cart"},
             "spec": {"ports": [{"name": "web", "port": 80}, {"name": "admin", "port": 81}]}}""", Service.class);

    private static EndpointSlice slice(String endpoints) {
        return Serialization.unmarshal("""
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
                 "metadata": {"name": "cart-1", "labels": {"kubernetes.io/service-name": "cart"}},
                 "ports": [{"name": "admin", "port": 9090}, {"name": "web", "port": 8080}],
                 "endpoints": [%s]}""".formatted(endpoints), EndpointSlice.class);
    }

    private static String endpoint(String address, boolean ready, boolean serving) {
        return "{\"addresses\": [\"%s\"], \"conditions\": {\"ready\": %s, \"serving\": %s}}"
                .formatted(address, ready, serving);
    }

    private static String resolved(String rules, String... endpoints) throws JsonProcessingException {
        return new PodAddresses("shop", List.of(CART), List.of(slice(String.join(", ", endpoints)))).resolveIn(rules);
    }

    @Test
    void serviceResolvesToReadyPodsOnTargetPort() throws JsonProcessingException {
        String rules = "{\"cart\": {\"release\": {\"id\": \"x7f2\", \"canary\": [\"cart.shop.svc:81\"]},"
                + " \"endpoints\": [\"cart:80\", \"10.9.9.9:80\", \"cart.other.svc:80\"]}}";
        assertThat(resolved(rules, endpoint("10.0.0.1", true, true), endpoint("10.0.0.2", false, true)))
                .isEqualTo("{\"cart\":{\"release\":{\"id\":\"x7f2\",\"canary\":[\"10.0.0.1:9090\"]},"
                        + "\"endpoints\":[\"10.0.0.1:8080\",\"10.9.9.9:80\",\"cart.other.svc:80\"]}}\n");
    }

    @Test
    void servingTerminatingPodsAreUsedIfNoneIsReady() throws JsonProcessingException {
        String rules = "{\"cart\": {\"endpoints\": [\"cart:80\"]}}";
        assertThat(resolved(rules, endpoint("fd00::1", false, true), endpoint("fd00::2", false, false)))
                .contains("[\"[fd00::1]:8080\"]");
        assertThat(resolved(rules)).contains("\"endpoints\":[]");
        EndpointSlice none = slice("");
        none.setPorts(null);
        none.setEndpoints(null);
        assertThat(new PodAddresses("shop", List.of(CART), List.of(none)).resolveIn(rules))
                .contains("\"endpoints\":[]");
        assertThat(resolved("{\"cart\": {\"endpoints\": [\"gone:80\"]}}")).contains("\"endpoints\":[]");
    }
}
