package io.jenkins.plugins.greyrelease.image.tree;

import io.jenkins.plugins.greyrelease.image.tree.FileNode.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipEncoding;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/** Reads the headers of a tar archive whose bytes arrive in chunks, and skips the file contents. */
final class TarHeaders {
    private static final int BLOCK = 512;
    private static final int PERMISSIONS = 07777;
    /** The size limit for a long name, an extended header, or a passwd or group file. */
    private static final int LONGEST = 4 << 20;

    private static final ZipEncoding NAMES = ZipEncodingHelper.getZipEncoding("UTF-8");

    private final Consumer<Header> found;
    private final byte[] block = new byte[BLOCK];
    private int filled;
    private long passed;
    private ByteArrayOutputStream kept;
    private int wanted;
    private After after;
    private Map<String, String> said = new HashMap<>();
    private boolean ended;

    /**
     * An entry of a layer.
     *
     * @param path without a leading or trailing slash
     * @param sameAs the target of a hard link; otherwise empty
     */
    record Header(String path, FileNode node, String sameAs) {}

    private interface After {
        void with(byte[] content) throws IOException;
    }

    TarHeaders(Consumer<Header> found) {
        this.found = found;
    }

    void take(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining() && !ended) {
            if (kept != null) {
                keep(bytes);
            } else if (passed > 0) {
                int now = (int) Math.min(passed, bytes.remaining());
                bytes.position(bytes.position() + now);
                passed -= now;
            } else {
                int now = Math.min(BLOCK - filled, bytes.remaining());
                bytes.get(block, filled, now);
                filled += now;
                if (filled == BLOCK) {
                    filled = 0;
                    header();
                }
            }
        }
    }

    private void keep(ByteBuffer bytes) throws IOException {
        byte[] piece = new byte[Math.min(wanted - kept.size(), bytes.remaining())];
        bytes.get(piece);
        kept.writeBytes(piece);
        if (kept.size() == wanted) {
            byte[] content = kept.toByteArray();
            kept = null;
            passed = padding(wanted);
            after.with(content);
        }
    }

    /** @throws IOException if the archive is truncated */
    void end() throws IOException {
        // Some archives lack the end-of-archive blocks.
        if (!ended && (filled > 0 || passed > 0 || kept != null)) {
            throw new IOException("its archive is cut off");
        }
    }

    private void header() throws IOException {
        if (allZero()) {
            ended = true;
            return;
        }
        TarArchiveEntry entry = entry();
        long size = said.containsKey("size") ? Long.parseLong(said.get("size")) : entry.getSize();
        switch (entry.getLinkFlag()) {
            case TarConstants.LF_PAX_EXTENDED_HEADER_LC, TarConstants.LF_PAX_EXTENDED_HEADER_UC ->
                keep(size, this::extended);
            // Global headers have nothing that is needed here.
            case TarConstants.LF_PAX_GLOBAL_EXTENDED_HEADER -> passed = size + padding(size);
            case TarConstants.LF_GNUTYPE_LONGNAME -> keep(size, name -> said.put("path", text(name)));
            case TarConstants.LF_GNUTYPE_LONGLINK -> keep(size, name -> said.put("linkpath", text(name)));
            default -> entry(entry, size);
        }
    }

    private TarArchiveEntry entry() throws IOException {
        try {
            if (TarUtils.verifyCheckSum(block)) {
                return new TarArchiveEntry(block.clone(), NAMES);
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("it is no tar archive", e);
        }
        throw new IOException("it is no tar archive");
    }

    private void entry(TarArchiveEntry entry, long size) throws IOException {
        String path = clean(said.getOrDefault("path", entry.getName()));
        String link = said.getOrDefault("linkpath", entry.getLinkName());
        long uid = number("uid", entry.getLongUserId());
        long gid = number("gid", entry.getLongGroupId());
        said = new HashMap<>();
        if (entry.isSymbolicLink()) {
            found.accept(new Header(path, FileNode.link(link), ""));
        } else if (entry.isLink()) {
            found.accept(new Header(path, FileNode.FILE, clean(link)));
        } else if (entry.isDirectory()) {
            found.accept(new Header(path, new FileNode(Kind.FOLDER, entry.getMode() & PERMISSIONS, uid, gid, ""), ""));
        } else if (FileTree.TEXTS.contains(path) && size > 0 && size <= LONGEST) {
            keep(size, text -> found.accept(new Header(path, new FileNode(Kind.FILE, 0, 0, 0, text(text)), "")));
            return;
        } else {
            found.accept(new Header(path, FileNode.FILE, ""));
        }
        passed = entry.isLink() || entry.isSymbolicLink() || entry.isDirectory() ? 0 : size + padding(size);
    }

    private long number(String key, long otherwise) {
        return said.containsKey(key) ? Long.parseLong(said.get(key)) : otherwise;
    }

    private void keep(long size, After then) throws IOException {
        if (size > LONGEST) {
            throw new IOException("a name in it has " + size + " bytes");
        }
        if (size > 0) {
            kept = new ByteArrayOutputStream((int) size);
            wanted = (int) size;
            after = then;
        }
    }

    /** Parses PAX records such as {@code 20 path=opt/a/file}, each prefixed with its length. */
    private void extended(byte[] lines) throws IOException {
        int at = 0;
        while (at < lines.length) {
            int blank = at;
            while (blank < lines.length && lines[blank] != ' ') {
                blank++;
            }
            String length = new String(lines, at, blank - at, StandardCharsets.US_ASCII);
            int end = length.matches("\\d{1,9}") ? at + Integer.parseInt(length) : 0;
            if (end < blank + 2 || end > lines.length) {
                throw new IOException("a header of its archive is broken");
            }
            String[] pair = new String(lines, blank + 1, end - blank - 2, StandardCharsets.UTF_8).split("=", 2);
            if (pair.length == 2) {
                said.put(pair[0], pair[1]);
            }
            at = end;
        }
    }

    private static String text(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int end = text.indexOf(0);
        return end < 0 ? text : text.substring(0, end);
    }

    private static String clean(String path) {
        return Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/"));
    }

    private static long padding(long size) {
        return (BLOCK - size % BLOCK) % BLOCK;
    }

    private boolean allZero() {
        for (byte each : block) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }
}
