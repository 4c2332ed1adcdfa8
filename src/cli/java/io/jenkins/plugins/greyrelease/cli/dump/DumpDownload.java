package io.jenkins.plugins.greyrelease.cli.dump;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/** Copies one file from a pod, as chunks of Base64, because the output of a command is text of limited size. */
public final class DumpDownload {
    private static final int BLOCK_BYTES = 64 << 10;
    private static final int BLOCKS_PER_CHUNK = DumpPod.MAX_OUTPUT / 2 / BLOCK_BYTES;
    private static final String CHECKSUM = "sha256sum <\"./$1\"";
    private static final String CHUNK =
            "dd if=\"./$1\" bs=" + BLOCK_BYTES + " skip=$2 count=" + BLOCKS_PER_CHUNK + " 2>/dev/null | base64";

    private DumpDownload() {}

    /** Returns the path of a file in a download directory. */
    public static Path target(DumpFile file, Path directory) {
        return directory
                .resolve(file.pod().cluster().name())
                .resolve(file.pod().name())
                .resolve(file.name());
    }

    /**
     * Downloads a file to its {@link #target}.
     *
     * @return false if the target already has the same content
     * @throws IOException if the target has other content, or the copy does not match the file in the pod
     */
    public static boolean save(DumpFile file, Path directory) throws IOException, InterruptedException {
        Path target = target(file, directory);
        if (!target.toAbsolutePath()
                .normalize()
                .startsWith(directory.toAbsolutePath().normalize())) {
            throw new IOException(target + " is outside " + directory);
        }
        String checksum =
                LiveSession.await(file.pod().run(CHECKSUM, file.name())).split(" ", 2)[0];
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            if (Files.isRegularFile(target) && sha256(target).equals(checksum)) {
                return false;
            }
            throw new IOException(
                    target + " already exists with other content. Move that file, or use another directory");
        }
        Path parent = Files.createDirectories(target.resolveSibling(""));
        // Only the user can read a temporary file. A dump can contain secrets.
        Path partial = Files.createTempFile(parent, ".", ".partial");
        try {
            copy(file, partial);
            if (Files.size(partial) != file.bytes() || !sha256(partial).equals(checksum)) {
                throw changed();
            }
            Files.move(partial, target);
            return true;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static void copy(DumpFile file, Path partial) throws IOException, InterruptedException {
        try (OutputStream out = Files.newOutputStream(partial)) {
            for (long block = 0; block * BLOCK_BYTES < file.bytes(); block += BLOCKS_PER_CHUNK) {
                byte[] chunk = decoded(LiveSession.await(file.pod().run(CHUNK, file.name(), Long.toString(block))));
                if (chunk.length != Math.min(file.bytes() - block * BLOCK_BYTES, BLOCKS_PER_CHUNK * BLOCK_BYTES)) {
                    throw changed();
                }
                out.write(chunk);
            }
        }
    }

    private static byte[] decoded(String text) throws IOException {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IOException("the container's output is not valid Base64. Run the command again", e);
        }
    }

    private static IOException changed() {
        return new IOException("the copy does not match the file in the pod, and was discarded. The hook might still be"
                + " writing the file, or the image has no dd. Run the command again");
    }

    private static String sha256(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file);
                DigestInputStream digesting = new DigestInputStream(in, MessageDigest.getInstance("SHA-256"))) {
            digesting.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digesting.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime must support SHA-256", e);
        }
    }
}
