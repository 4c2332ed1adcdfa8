package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.runtime.TextDecoder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Files that the user names. */
public final class TextFiles {
    /** More is somebody's mistake, such as an image or a log, and would not fit into memory. */
    private static final int BIGGEST = 64 << 20;

    private TextFiles() {}

    /**
     * The text of a file.
     *
     * @throws FileSystemException if it is none that can be read; the message says which and why
     */
    public static String read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file + ": is a directory; name a file");
        }
        if (Files.size(file) > BIGGEST) {
            throw new FileSystemException(file + ": has " + (Files.size(file) >> 20) + " MiB; files of at most "
                    + (BIGGEST >> 20) + " MiB are read");
        }
        try {
            return TextDecoder.read(file, BIGGEST);
        } catch (TextDecoder.EncodingException e) {
            FileSystemException plain = new FileSystemException(file + ": " + e.getMessage());
            plain.initCause(e);
            throw plain;
        } catch (OutOfMemoryError e) {
            // Only the buffers of this file were being allocated, and they are garbage now.
            FileSystemException plain = new FileSystemException(file + ": has " + (Files.size(file) >> 20)
                    + " MiB, too much for the memory of this command. Use a smaller file, or raise Java's -Xmx");
            plain.initCause(e);
            throw plain;
        }
    }

    /** Describes a file error. The JDK's most common ones have only the file name as their message. */
    public static String describe(FileSystemException failure) {
        if (failure instanceof NoSuchFileException) {
            return failure.getFile() + ": no such file or directory";
        }
        return failure instanceof AccessDeniedException
                ? failure.getFile() + ": permission denied"
                : String.valueOf(failure.getMessage());
    }

    /**
     * A Jenkinsfile. Jenkins reads it as UTF-8 and takes a byte-order mark for a part of the first word, so it would
     * say "No such DSL method" where this command finds nothing wrong.
     *
     * @param notes where such a file is remarked upon
     */
    public static String script(Path file, PrintWriter notes) throws IOException {
        String text = read(file);
        if (!TextDecoder.isPlain(Files.readAllBytes(file))) {
            notes.println(
                    "note: " + file + " is in UTF-16, or begins with a byte-order mark, as Windows editors save it."
                            + " Jenkins does not understand its first word then: save it as UTF-8 without a mark.");
            notes.flush();
        }
        return text;
    }

    /**
     * Makes sure, before any work is done, that a file can be written later.
     *
     * @param file null: none is to be written
     */
    public static void mustBeWritable(Path file) throws IOException {
        if (file == null) {
            return;
        }
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            throw new NoSuchFileException(folder.toString());
        }
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file + ": is a directory; name a file");
        }
        if (!Files.isWritable(Files.exists(file) ? file : folder)) {
            throw new FileSystemException(file + ": permission denied");
        }
    }
}
