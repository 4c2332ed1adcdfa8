package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import java.util.List;

/** Images that a release names by tag: without a registry a rehearsal cannot say which digest that is. */
public final class ImageTags {
    /** What a rehearsal takes such a tag for. */
    public static final String ANSWER =
            "the tag is released as written: it means one image, and the same one in every cluster";

    private ImageTags() {}

    /** The images without a digest, each once. */
    public static List<String> of(Change change) {
        return change.images().stream()
                .filter(image -> !image.contains("@sha256:"))
                .distinct()
                .toList();
    }
}
