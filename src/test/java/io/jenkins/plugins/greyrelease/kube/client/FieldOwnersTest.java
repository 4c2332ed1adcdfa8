package io.jenkins.plugins.greyrelease.kube.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FieldOwnersTest {
    private static final String HELM =
            "{'manager':'helm','operation':'Apply','apiVersion':'apps/v1','fieldsType':'FieldsV1',"
                    + "'fieldsV1':{'f:spec':{'f:template':{'f:spec':{'f:containers':{'k:{\"name\":\"cart\"}':{'.':{},'f:name':{}IMAGE}}}}}}}";
    private static final String CONTROLLER =
            "{'manager':'kube-controller-manager','operation':'Update','subresource':'status',"
                    + "'fieldsV1':{'f:status':{'f:replicas':{}}}}";
    private static final String OURS = "{'manager':'grey-release','operation':'Update','apiVersion':'apps/v1',"
            + "'fieldsV1':{'f:spec':{'f:replicas':{},'f:template':{'f:spec':{'f:containers':"
            + "{'k:{\"name\":\"cart\"}':{'f:image':{}}}}}}}}";

    @Test
    void imageReturnsToContainerOwnerAndReplicasBecomeUnowned() throws IOException {
        assertThat(FieldOwners.withoutOurFields(object(HELM.replace("IMAGE", ""), OURS, CONTROLLER)))
                .contains(entries(HELM.replace("IMAGE", ",'f:image':{}"), CONTROLLER));
    }

    @Test
    void imageBecomesUnownedIfContainerHasTwoOwners() throws IOException {
        String one = HELM.replace("IMAGE", "");
        String other = one.replace("'helm'", "'sidecars'");

        assertThat(FieldOwners.withoutOurFields(object(one, other, OURS))).contains(entries(one, other));
    }

    @Test
    void objectWithoutOurFieldsNeedsNoUpdate() throws IOException {
        assertThat(FieldOwners.withoutOurFields(object(HELM.replace("IMAGE", ""))))
                .isEmpty();
    }

    private static JsonNode object(String... entries) throws IOException {
        return json("{'metadata':{'resourceVersion':'7','managedFields':[" + String.join(",", entries) + "]}}");
    }

    private static ArrayNode entries(String... entries) throws IOException {
        return (ArrayNode) json("[" + String.join(",", entries) + "]");
    }

    /** Converts single quotes to JSON quotes, and escapes the quotes inside list item keys. */
    private static JsonNode json(String text) throws IOException {
        String quoted =
                text.replace("\"name\":\"cart\"", "\\\"name\\\":\\\"cart\\\"").replace('\'', '"');
        return ObjectCodec.parsed(quoted.getBytes(StandardCharsets.UTF_8));
    }
}
