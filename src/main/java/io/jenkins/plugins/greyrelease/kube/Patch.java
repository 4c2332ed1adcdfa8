package io.jenkins.plugins.greyrelease.kube;

/**
 * A partial update of an object.
 *
 * @param type the format of {@code body}
 * @param body JSON; may include {@code metadata.resourceVersion} as a precondition, except in a JSON Patch, which uses
 *     {@code test}
 */
public record Patch(Type type, String body) {

    /** The patch types of the API server that this project uses. */
    public enum Type {
        /** RFC 6902. */
        JSON,
        /** RFC 7386. */
        MERGE,
        /** Kubernetes' strategic merge; lists merge by key. */
        STRATEGIC
    }

    /** An RFC 7386 merge patch. */
    public static Patch merge(String body) {
        return new Patch(Type.MERGE, body);
    }
}
