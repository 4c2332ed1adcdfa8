package io.jenkins.plugins.greyrelease.pipeline.spi;

import edu.umd.cs.findbugs.annotations.SuppressFBWarnings;
import io.jenkins.plugins.greyrelease.image.checkout.Checkout;
import io.jenkins.plugins.greyrelease.runtime.FolderSearch;
import io.jenkins.plugins.greyrelease.runtime.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The files of a build. In a rehearsal, the build's writes go to an in-memory overlay over a read-only directory. In a
 * real run, they go to the directory itself. Paths are relative and cannot escape the directory.
 */
public final class Workspace {

    private static final String VIRTUAL_ROOT = "/workspace";
    /** The maximum size of a text file. The {@code grey} commands apply the same limit to their input files. */
    private static final int MAX_TEXT_BYTES = 64 << 20;

    private final Optional<Path> folder;
    private final List<Path> fallbacks;
    private final boolean real;
    private final boolean complete;
    private final Map<String, Optional<String>> written = new TreeMap<>();

    private Workspace(Optional<Path> folder, List<Path> fallbacks, boolean real, boolean complete) {
        this.folder = folder;
        this.fallbacks = fallbacks;
        this.real = real;
        this.complete = complete;
    }

    /** Creates an overlay over a directory. */
    public static Workspace over(Path folder) {
        return over(folder, List.of());
    }

    /**
     * Creates an overlay over a directory. Files that are missing from the directory are looked up in the fallback
     * directories.
     */
    public static Workspace over(Path folder, List<Path> fallbacks) {
        return over(folder, fallbacks, true);
    }

    /**
     * Creates an overlay over a partial checkout, which lacks some of the files that Jenkins would check out. Missing
     * files are looked up in the fallback directories.
     */
    public static Workspace part(Path folder, List<Path> fallbacks) {
        return over(folder, fallbacks, false);
    }

    private static Workspace over(Path folder, List<Path> fallbacks, boolean complete) {
        return new Workspace(
                Optional.of(folder.toAbsolutePath().normalize()),
                fallbacks.stream()
                        .map(other -> other.toAbsolutePath().normalize())
                        .toList(),
                false,
                complete);
    }

    /** Creates a workspace that writes to the directory. */
    public static Workspace real(Path folder) {
        return new Workspace(Optional.of(folder.toAbsolutePath().normalize()), List.of(), true, true);
    }

    /** Creates a workspace that contains only what the build writes. */
    public static Workspace inMemory() {
        return new Workspace(Optional.empty(), List.of(), false, false);
    }

    /** Whether the build writes to the directory. */
    public boolean isReal() {
        return real;
    }

    /** Whether the workspace contains the whole repository. */
    public boolean isWhole() {
        return complete;
    }

    /** The checked-out branch; empty if there is none or it is unknown. */
    public Optional<String> branch() {
        return folder.flatMap(Checkout::branch);
    }

    /** The workspace path that the build sees. */
    public String root() {
        return real ? folder.orElseThrow().toString() : VIRTUAL_ROOT;
    }

    /**
     * Resolves {@code name} against {@code directory}. The result is normalized and uses {@code /} as its separator.
     */
    @SuppressFBWarnings(
            value = "DMI_HARDCODED_ABSOLUTE_FILENAME",
            justification = "The absolute root is used only to stop '..' from escaping the workspace")
    public static String resolve(String directory, String name) {
        String clean = name.replace('\\', '/');
        Path path = Path.of("/", clean.startsWith("/") ? "" : directory).resolve("./" + clean);
        return path.normalize().toString().replace('\\', '/').substring(1);
    }

    /**
     * Like {@link #resolve}, but also accepts an absolute path that starts with the {@link #root} of a rehearsal. In a
     * real run, the steps have already removed that prefix.
     */
    public String locate(String directory, String name) {
        boolean startsAtRoot = !real && (name.replace('\\', '/') + "/").startsWith(VIRTUAL_ROOT + "/");
        return startsAtRoot ? resolve("", name.substring(VIRTUAL_ROOT.length())) : resolve(directory, name);
    }

    /**
     * Reads a text file in any Unicode encoding and strips the byte-order mark. Returns empty if the file does not
     * exist.
     */
    public Optional<String> read(String path) {
        Optional<String> own = written.get(path);
        if (own != null) {
            return own;
        }
        return onDisk(path).filter(Files::isRegularFile).map(file -> {
            try {
                return TextDecoder.read(file, MAX_TEXT_BYTES);
            } catch (TextDecoder.EncodingException e) {
                throw new StepFailure(file + " " + e.getMessage(), e);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
            }
        });
    }

    /**
     * Returns the content of a file. For a directory, returns the content of each file in it, keyed by relative name.
     * Files in subdirectories are listed with empty content.
     *
     * @param maxBytes the maximum number of bytes to read from each file
     */
    public Map<String, byte[]> files(String path, int maxBytes) {
        Optional<byte[]> content = bytes(path, maxBytes);
        if (content.isPresent()) {
            return Map.of(path.substring(path.lastIndexOf('/') + 1), content.get());
        }
        Map<String, byte[]> found = new TreeMap<>();
        String prefix = path.isEmpty() ? "" : path + "/";
        find(path, "**")
                .forEach(name -> found.put(
                        name,
                        name.contains("/")
                                ? new byte[0]
                                : bytes(prefix + name, maxBytes).orElseThrow()));
        return found;
    }

    private Optional<byte[]> bytes(String path, int maxBytes) {
        Optional<String> own = written.get(path);
        if (own != null) {
            return own.map(text -> text.getBytes(StandardCharsets.UTF_8));
        }
        return onDisk(path).filter(Files::isRegularFile).map(file -> {
            try (InputStream in = Files.newInputStream(file)) {
                return in.readNBytes(maxBytes);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
            }
        });
    }

    /** Whether a file or directory exists. */
    public boolean exists(String path) {
        String prefix = path.isEmpty() ? "" : path + "/";
        boolean own = written.entrySet().stream()
                .anyMatch(e -> e.getValue().isPresent()
                        && (e.getKey().equals(path) || e.getKey().startsWith(prefix)));
        return own
                || (!written.containsKey(path)
                        && onDisk(path).filter(Files::exists).isPresent());
    }

    /**
     * Searches a directory for files that match an Ant pattern, such as {@code **}{@code /*.jar}. The result is sorted.
     *
     * @param directory relative; empty for the root
     */
    public List<String> find(String directory, String pattern) {
        Predicate<String> matches = GlobPattern.ofAnt(pattern);
        String prefix = directory.isEmpty() ? "" : directory + "/";
        Set<String> all = new TreeSet<>(onDisk(directory).map(Workspace::under).orElse(Set.of()));
        written.forEach((path, text) -> {
            if (path.startsWith(prefix)) {
                String name = path.substring(prefix.length());
                if (text.isPresent()) {
                    all.add(name);
                } else {
                    all.remove(name);
                }
            }
        });
        return all.stream().filter(matches).toList();
    }

    private static Set<String> under(Path folder) {
        if (!Files.isDirectory(folder)) {
            return Set.of();
        }
        try {
            return FolderSearch.in(folder, Files::isRegularFile).stream()
                    .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new StepFailure("cannot list " + folder + ": " + e.getMessage(), e);
        }
    }

    /** Writes a file. The file stays in memory unless the workspace is real. */
    public void write(String path, String text) {
        if (real) {
            writeReal(folder.orElseThrow().resolve(path), text);
            return;
        }
        written.put(path, Optional.of(text));
    }

    private static void writeReal(Path file, String text) {
        try {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Deletes everything that the build wrote under {@code directory}. Files on disk remain visible to the build,
     * except for those that the build had overwritten.
     */
    public void delete(String directory) {
        if (real) {
            throw new StepFailure("the build is not allowed to delete the files in " + root());
        }
        String prefix = directory.isEmpty() ? "" : directory + "/";
        written.replaceAll((path, text) -> path.startsWith(prefix) ? Optional.empty() : text);
    }

    /** The files that the build wrote, by path. */
    public Map<String, Optional<String>> written() {
        return Collections.unmodifiableMap(written);
    }

    /**
     * Returns the location of a path on disk, which might not exist. Files that the build wrote in memory are ignored.
     */
    public Optional<Path> onDisk(String path) {
        Optional<Path> first = folder.flatMap(root -> within(root, path));
        return first.filter(Files::exists)
                .or(() -> fallbacks.stream()
                        .flatMap(root -> within(root, path).stream())
                        .filter(Files::exists)
                        .findFirst())
                .or(() -> first);
    }

    private static Optional<Path> within(Path root, String path) {
        return Optional.of(root.resolve(path).normalize()).filter(p -> p.startsWith(root));
    }
}
