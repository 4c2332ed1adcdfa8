package io.jenkins.plugins.greyrelease.image.tree;

import java.io.Serializable;

/**
 * An entry in an image's file tree.
 *
 * @param mode permission bits, such as 01777
 * @param content the target of a link, or the text of a file in {@link FileTree#TEXTS}; otherwise empty
 */
public record FileNode(Kind kind, int mode, long uid, long gid, String content) implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int DEFAULT_MODE = 0755;

    /** A directory with the default owner and mode. */
    public static final FileNode FOLDER = new FileNode(Kind.FOLDER, DEFAULT_MODE, 0, 0, "");
    /** A file without attributes; for most files, only the path matters. */
    public static final FileNode FILE = new FileNode(Kind.FILE, 0, 0, 0, "");

    /** The type of an entry. */
    public enum Kind {
        /** A directory. */
        FOLDER,
        /** A symbolic link. */
        LINK,
        /** Any other type. */
        FILE
    }

    /** A symbolic link. */
    public static FileNode link(String to) {
        return new FileNode(Kind.LINK, 0, 0, 0, to);
    }

    public boolean isFolder() {
        return kind == Kind.FOLDER;
    }

    /** Whether it is a symbolic link. */
    public boolean isLink() {
        return kind == Kind.LINK;
    }
}
