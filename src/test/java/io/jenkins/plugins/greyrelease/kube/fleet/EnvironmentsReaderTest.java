package io.jenkins.plugins.greyrelease.kube.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentsReaderTest {
    private static Optional<EnvironmentsSpec> read(String settings) {
        return FleetReader.read("fleet.yaml", "clusters: [{name: a, testEnvironments: {" + settings + "}}]")
                .clusters()
                .get(0)
                .testEnvironments();
    }

    @Test
    void onlyThePrefixAndTheQuotaAreRequired() {
        assertThat(read("prefix: env-, quota: 'pods=50'")).contains(EnvironmentsSpec.DEFAULT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quota: {pods: 5}                               | prefix
            prefix: kube-, quota: {pods: 5}                | not a valid prefix
            prefix: env, quota: {pods: 5}                  | not a valid prefix
            prefix: env-                                   | Set at least one limit
            prefix: env-, quota: {pods: many}              | not a valid quantity
            prefix: env-, quota: {pods: 5}, maxCount: 0    | maxCount
            prefix: env-, quota: {pods: 5}, maxKeep: 100d  | at most 90d
            """)
    void rejectsInvalidSettings(String settings, String message) {
        assertThatThrownBy(() -> read(settings)).hasMessageContaining(message);
    }
}
