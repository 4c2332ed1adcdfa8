package io.jenkins.plugins.greyrelease.deploy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.jenkins.plugins.greyrelease.runtime.Json;

/** Builds Helm's revisions. */
final class Revisions {
    private Revisions() {}

    static String configMap(String name) {
        return "---\n# Source: shop/all.yaml\n{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}\n";
    }

    static ObjectNode json(String manifest) {
        return Json.createObjectNode().put("namespace", "shop").put("manifest", manifest);
    }

    static Secret stored(int number, String status, String description, String manifest) {
        ObjectNode json = json(manifest).put("version", number);
        json.putObject("info").put("description", description);
        return new HelmRevision(json)
                .storedIn(new SecretBuilder()
                        .withNewMetadata()
                        .withName("sh.helm.release.v1.cart.v" + number)
                        .addToLabels("status", status)
                        .endMetadata()
                        .build());
    }
}
