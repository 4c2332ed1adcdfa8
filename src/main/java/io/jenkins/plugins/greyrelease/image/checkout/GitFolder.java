package io.jenkins.plugins.greyrelease.image.checkout;

import io.jenkins.plugins.greyrelease.runtime.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The Git directory of a checkout.
 *
 * @param own the directory for this worktree's files, such as {@code HEAD}
 * @param common the directory that all worktrees of a repository share: branches, objects, configuration
 */
record GitFolder(Path own, Path common) {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");
    private static final String REF = "ref:";
    private static final String BRANCH = REF + " refs/heads/";
    private static final int MOST_STEPS = 5;
    private static final int BIGGEST = 1024 * 1024;
    /** Enough bytes for half a million branches and tags. */
    private static final int MOST_REFS = 64 * 1024 * 1024;

    /** The Git directory of the checkout that contains a directory; empty if there is no such checkout. */
    static Optional<GitFolder> around(Path folder) throws IOException {
        for (Path each = folder.toAbsolutePath().normalize(); each != null; each = each.getParent()) {
            Optional<GitFolder> git = of(each);
            if (git.isPresent()) {
                return git;
            }
        }
        return Optional.empty();
    }

    /** The Git directory of a checkout's root; empty if the path is not the root of a checkout. */
    static Optional<GitFolder> of(Path checkout) throws IOException {
        Path git = checkout.resolve(".git");
        if (Files.isDirectory(git)) {
            return Optional.of(kept(git));
        }
        if (!Files.isRegularFile(git)) {
            return Optional.empty();
        }
        // In a worktree or a submodule, .git is a file that points to the Git directory.
        String text = text(git);
        if (!text.startsWith("gitdir:")) {
            throw new IOException(git + " names no folder of Git's");
        }
        return Optional.of(kept(
                checkout.resolve(text.substring("gitdir:".length()).strip()).normalize()));
    }

    private static GitFolder kept(Path own) throws IOException {
        Path common = own.resolve("commondir");
        return new GitFolder(
                own,
                Files.isRegularFile(common) ? own.resolve(text(common).strip()).normalize() : own);
    }

    GitObjects objects() {
        return new GitObjects(common.resolve("objects"));
    }

    /** The commit that is checked out; empty if the branch has no commits yet. */
    Optional<String> head() throws IOException {
        String now = text(own.resolve("HEAD")).strip();
        for (int step = 0; step < MOST_STEPS; step++) {
            if (ID.matcher(now).matches()) {
                return Optional.of(now);
            }
            if (!now.startsWith(REF)) {
                throw new IOException("HEAD of " + own + " is neither a commit nor the name of a branch");
            }
            Optional<String> next = ref(now.substring(REF.length()).strip());
            if (next.isEmpty()) {
                return next;
            }
            now = next.get();
        }
        throw new IOException("HEAD of " + own + " leads from one name to another");
    }

    /** The branch that is checked out; empty if HEAD is detached. */
    Optional<String> branch() throws IOException {
        String now = text(own.resolve("HEAD")).strip();
        return now.startsWith(BRANCH) ? Optional.of(now.substring(BRANCH.length())) : Optional.empty();
    }

    private Optional<String> ref(String name) throws IOException {
        if (name.contains("..") || name.endsWith(".invalid")) {
            throw new IOException("the branches of " + common + " are kept in a form that is not understood");
        }
        Path loose = common.resolve(name);
        if (Files.isRegularFile(loose)) {
            return Optional.of(text(loose).strip());
        }
        Path packed = common.resolve("packed-refs");
        if (!Files.isRegularFile(packed)) {
            return Optional.empty();
        }
        return text(packed, MOST_REFS)
                .lines()
                .filter(line -> line.endsWith(" " + name))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst();
    }

    /** The URL of {@code origin}, or else of the first remote that has one. */
    Optional<String> remote() throws IOException {
        Path config = common.resolve("config");
        if (!Files.isRegularFile(config)) {
            return Optional.empty();
        }
        return GitConfig.remote(text(config));
    }

    private static String text(Path file) throws IOException {
        return text(file, BIGGEST);
    }

    static String text(Path file, int most) throws IOException {
        try {
            return TextDecoder.read(file, most);
        } catch (TextDecoder.EncodingException e) {
            throw new IOException(file + " " + e.getMessage(), e);
        }
    }
}
