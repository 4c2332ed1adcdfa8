package io.jenkins.plugins.greyrelease.jenkins.approval;

import io.jenkins.plugins.greyrelease.approval.Vote;
import org.kohsuke.stapler.Stapler;
import org.kohsuke.stapler.StaplerRequest2;

/** Determines the interface through which a vote was cast. */
public final class VoteOrigin {
    public static final String BLUE_OCEAN = "Blue Ocean";

    private VoteOrigin() {}

    /** The origin of the current request, such as {@code Blue Ocean}; {@code Jenkins} without a request. */
    public static String current() {
        StaplerRequest2 request = Stapler.getCurrentRequest2();
        return request == null ? "Jenkins" : of(request.getRequestURI(), request.getHeader("Authorization") != null);
    }

    /**
     * The origin of a request: pages post with a session, and API clients with a token.
     *
     * @param token whether the request has an Authorization header
     */
    static String of(String path, boolean token) {
        if (path.contains("/blue/rest/")) {
            return BLUE_OCEAN;
        }
        return token ? "REST" : Vote.PAGE;
    }
}
