package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;

/** Renders pages for tests in other packages. */
public final class RenderedPages {
    private RenderedPages() {}

    /** The page of a run with this release, as an operator sees it. */
    public static String of(ManagedRelease release) {
        return Views.page(ReleaseViews.of(release, null)).page(Views.OPERATOR);
    }
}
