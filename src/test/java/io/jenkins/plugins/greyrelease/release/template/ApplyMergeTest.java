package io.jenkins.plugins.greyrelease.release.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.junit.jupiter.api.Test;

/** The three-way merge matches {@code kubectl apply}, except where kubectl confuses list items that share a key. */
class ApplyMergeTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .build();

    @Test
    void fieldsSetByOtherClientsAreKept() {
        assertMerged("{}", "{spec: {containers: [{name: 'cart', image: 'cart:2'}]}}", """
            {metadata: {annotations: {restartedAt: 'today'}}, spec: {containers: [
              {name: 'mesh', image: 'mesh:7'}, {name: 'cart', image: 'cart:1', env: [{name: 'FLAG', value: 'on'}]}]}}
            """, """
            {metadata: {annotations: {restartedAt: 'today'}}, spec: {containers: [
              {name: 'mesh', image: 'mesh:7'}, {name: 'cart', image: 'cart:2', env: [{name: 'FLAG', value: 'on'}]}]}}
            """);
    }

    @Test
    void appliedFieldsMissingFromTheManifestAreRemoved() {
        assertMerged("""
            {spec: {hostNetwork: true, containers: [{name: 'cart', env: [{name: 'OLD'}, {name: 'URL'}]}, {name: 'log'}]}}
            """, "{spec: {containers: [{name: 'cart', env: [{name: 'URL', value: 'b'}]}]}}", """
            {spec: {hostNetwork: true, priorityClassName: 'high', containers: [
              {name: 'cart', env: [{name: 'OLD', value: 'a'}, {name: 'FLAG', value: 'on'}, {name: 'URL', value: 'a'}]},
              {name: 'log'}]}}
            """, """
            {spec: {priorityClassName: 'high', containers: [
              {name: 'cart', env: [{name: 'FLAG', value: 'on'}, {name: 'URL', value: 'b'}]}]}}
            """);
    }

    @Test
    void listItemsFollowTheManifestOrder() {
        assertMerged(
                "{}",
                "{env: [{name: 'A'}, {name: 'NEW'}, {name: 'B'}]}",
                "{env: [{name: 'B'}, {name: 'FLAG'}, {name: 'A'}]}",
                "{env: [{name: 'FLAG'}, {name: 'A'}, {name: 'NEW'}, {name: 'B'}]}");
    }

    @Test
    void changingAVolumeTypeRemovesTheOldTypesFields() {
        assertMerged(
                "{}",
                "{volumes: [{name: 'data', secret: {secretName: 's'}}]}",
                "{volumes: [{name: 'data', emptyDir: {}}, {name: 'theirs', emptyDir: {}}]}",
                "{volumes: [{name: 'data', secret: {secretName: 's'}}, {name: 'theirs', emptyDir: {}}]}");
    }

    @Test
    void aListWithoutAKeyIsReplaced() {
        assertMerged("{args: ['x']}", "{args: ['a', 'b']}", "{args: ['a', 'c']}", "{args: ['a', 'b']}");
    }

    /** A port that is open for both TCP and UDP appears twice with the same merge key. */
    @Test
    void itemsThatShareTheirKeyAreNotMixedUp() {
        String dns = "{containerPort: 53, protocol: 'UDP'}, {containerPort: 53, protocol: 'TCP'}";
        assertMerged(
                "{ports: [{containerPort: 53}, {containerPort: 53}, {containerPort: 9153}]}",
                "{ports: [{containerPort: 53, protocol: 'UDP'}, {containerPort: 53}]}",
                "{ports: [" + dns + ", {containerPort: 9153, protocol: 'TCP'}, {containerPort: 1, protocol: 'TCP'}]}",
                "{ports: [" + dns + ", {containerPort: 1, protocol: 'TCP'}]}");
    }

    private static void assertMerged(String before, String file, String live, String merged) {
        assertThat((JsonNode) ApplyMerge.of(read(before), read(file), read(live)))
                .isEqualTo(read(merged));
    }

    private static JsonNode read(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }
}
