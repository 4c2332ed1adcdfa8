package io.jenkins.plugins.greyrelease.jenkins.page;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Derives display names and URLs from run IDs such as {@code folder/job#12}. */
final class RunNames {
    private RunNames() {}

    /** The job's full name. */
    static String job(String run) {
        return run.substring(0, Math.max(0, run.lastIndexOf('#')));
    }

    /** A link to the run, relative to a top-level page. */
    static PageLink link(String run) {
        return new PageLink("", name(run), ".." + url(run));
    }

    /** A link to the run's release page, relative to a top-level page. */
    static PageLink page(String app, String run) {
        return new PageLink(app, name(run), ".." + url(run) + "grey-release/");
    }

    /** Returns a display name such as {@code folder » job #12}. */
    static String name(String run) {
        return job(run).replace("/", " » ") + " #" + number(run);
    }

    /** Returns the run's path from the Jenkins root, with a leading and a trailing slash. */
    static String url(String run) {
        return Arrays.stream(job(run).split("/"))
                        .map(part -> "/job/" + encoded(part))
                        .collect(Collectors.joining()) + "/" + number(run) + "/";
    }

    static String number(String run) {
        return run.substring(run.lastIndexOf('#') + 1);
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
