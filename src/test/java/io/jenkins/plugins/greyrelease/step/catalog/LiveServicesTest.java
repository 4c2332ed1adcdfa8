package io.jenkins.plugins.greyrelease.step.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.net.http.HttpClient;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LiveServicesTest {

    @Test
    void servicesIncludeJiraAccountMapping() {
        LiveServices services = new LiveServices(
                HttpClient::newBuilder,
                id -> new ServiceLogin.Anonymous(),
                new VirtualTime(),
                "a"::repeat,
                Extensions.INCLUDED);
        String jira = "clusters: [{name: a}]\njira: {url: 'https://jira.example', accounts: 'asmith=alice'}";

        assertThat(services.of(FleetReader.read("fleet.yaml", jira), "none").accounts())
                .isEqualTo(Map.of("asmith", "alice"));
        assertThat(services.of(FleetReader.read("fleet.yaml", "clusters: [{name: a}]"), "none")
                        .accounts())
                .isEmpty();
    }
}
