package io.jenkins.plugins.greyrelease.deploy;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The metadata by which Helm recognises an existing object as part of a release. */
public final class HelmOwnership {

    private HelmOwnership() {}

    /** Returns a copy of the object with that metadata. */
    public static ObjectNode of(ObjectNode object, String release, String namespace) {
        ObjectNode owned = object.deepCopy();
        owned.withObject("/metadata/labels").put("app.kubernetes.io/managed-by", "Helm");
        owned.withObject("/metadata/annotations")
                .put("meta.helm.sh/release-name", release)
                .put("meta.helm.sh/release-namespace", namespace);
        return owned;
    }
}
