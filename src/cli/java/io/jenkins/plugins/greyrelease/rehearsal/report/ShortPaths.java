package io.jenkins.plugins.greyrelease.rehearsal.report;

import static j2html.TagCreator.text;
import static j2html.TagCreator.wbr;

import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;

/** Formats paths and source positions for display. */
final class ShortPaths {
    private ShortPaths() {}

    /** Renders a path with a line break opportunity after each slash. */
    static List<DomContent> breakable(String path) {
        List<DomContent> parts = new ArrayList<>();
        int from = 0;
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', from)) {
            parts.add(text(path.substring(from, slash + 1)));
            parts.add(wbr());
            from = slash + 1;
        }
        parts.add(text(path.substring(from)));
        return parts;
    }

    /**
     * Strips the directory from a position such as {@code deploy/Jenkinsfile:12:5}, because the page heading already
     * shows it.
     */
    static String withoutFolder(String position) {
        return position.substring(position.lastIndexOf('/') + 1);
    }
}
