package io.jenkins.plugins.greyrelease.jenkins.progress;

import static j2html.TagCreator.div;

import io.jenkins.plugins.greyrelease.release.ReleaseDiff;
import j2html.tags.DomContent;

/** Renders the details behind the key figures of a release: its batches, gate results and changes. */
public final class EvidenceMarkup {
    private EvidenceMarkup() {}

    public static DomContent of(ReleaseProgress progress) {
        // Each part keeps its place when it is empty, so that a refresh does not mix up what the user has expanded.
        return div(
                new BatchesMarkup(progress).content(),
                progress.gates().isEmpty() ? div() : new GatesMarkup(progress).content(),
                progress.diff().equals(ReleaseDiff.NONE) ? div() : DiffMarkup.of(progress.diff()));
    }
}
