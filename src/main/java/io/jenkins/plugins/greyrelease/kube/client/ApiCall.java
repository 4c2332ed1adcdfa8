package io.jenkins.plugins.greyrelease.kube.client;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import java.util.Map;

/**
 * One call to the API.
 *
 * @param doing what the call does, for messages
 * @param path with its query
 * @param contentType of the body
 * @param body null for none
 * @param headers beside those of every call
 */
record ApiCall(
        String doing,
        String method,
        String path,
        String contentType,
        @CheckForNull String body,
        Map<String, String> headers) {
    static final String JSON = "application/json";
    static final String JSON_PATCH = "application/json-patch+json";

    ApiCall(String doing, String method, String path, String contentType, String body) {
        this(doing, method, path, contentType, body, Map.of());
    }

    static ApiCall get(String doing, String path) {
        return new ApiCall(doing, "GET", path, null, null);
    }

    static ApiCall of(String doing, String method, String path, String body) {
        return new ApiCall(doing, method, path, JSON, body);
    }

    boolean reads() {
        return method.equals("GET");
    }

    /** Whether it asks for the eviction of a pod. */
    boolean evicts() {
        return path.contains("/eviction");
    }

    /**
     * Whether the body fits one state of the object only, since it tests a value or has the version that was read: a
     * refusal may then mean that somebody else has changed the object.
     */
    boolean fitsOneState() {
        return JSON_PATCH.equals(contentType)
                && body != null
                && (body.contains("\"op\":\"test\"") || body.contains("\"path\":\"/metadata/resourceVersion\""));
    }
}
