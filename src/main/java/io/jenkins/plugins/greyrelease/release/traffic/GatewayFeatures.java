package io.jenkins.plugins.greyrelease.release.traffic;

import java.util.List;

/** Gateway features that a release might need, named as in the Gateway API's {@code features} package. */
public final class GatewayFeatures {
    static final String MIRROR = "HTTPRouteRequestMirror";
    static final String MIRROR_PART = "HTTPRouteRequestPercentageMirror";
    static final String MIRRORS = "HTTPRouteRequestMultipleMirrors";
    static final String BACKEND_HEADERS = "HTTPRouteBackendRequestHeaderModification";
    static final String QUERY = "HTTPRouteQueryParamMatching";

    public static final List<String> ALL = List.of(QUERY, MIRROR, MIRRORS, MIRROR_PART, BACKEND_HEADERS);

    private GatewayFeatures() {}
}
