package io.jenkins.plugins.greyrelease.image.layer;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.image.tree.FileNode.Kind;
import io.jenkins.plugins.greyrelease.image.tree.FileTree;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Something that is to go into a layer.
 *
 * @param path with {@code /}, from the folder or archive it was found in
 * @param file where its content lies; null for folders, and for links to what is not a file there
 * @param link where it leads, if it is a link
 * @param runnable whether its owner may run it
 * @param outward whether it is a link that leads out of what it was found in, or to nothing there
 */
record FoundFile(String path, Kind kind, @CheckForNull Path file, String link, boolean runnable, boolean outward) {
    static FoundFile folder(String path) {
        return new FoundFile(path, Kind.FOLDER, null, "", false, false);
    }

    static FoundFile file(String path, Path file, boolean runnable) {
        return new FoundFile(path, Kind.FILE, file, "", runnable, false);
    }

    static FoundFile link(String path, Path file, String to, boolean outward) {
        return new FoundFile(path, Kind.LINK, file, to, false, outward);
    }

    /** Returns {@link #file} of an entry that is known to have content. */
    Path content() {
        return Objects.requireNonNull(file, () -> path + " has no content");
    }

    /** Folders come with what is in them; only empty ones have to be named. */
    static List<FoundFile> withoutFullFolders(List<FoundFile> all) {
        Set<String> full = new HashSet<>();
        for (FoundFile each : all) {
            String folder = FileTree.parent(each.path());
            while (!folder.isEmpty() && full.add(folder)) {
                folder = FileTree.parent(folder);
            }
        }
        return all.stream()
                .filter(each -> each.kind() != Kind.FOLDER || !full.contains(each.path()))
                .toList();
    }
}
