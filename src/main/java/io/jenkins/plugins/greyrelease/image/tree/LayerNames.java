package io.jenkins.plugins.greyrelease.image.tree;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The names in one layer, as its bytes come in. One layer each; not thread-safe. */
public final class LayerNames implements AutoCloseable {
    private static final String GONE = ".wh.";
    private static final String ALL_GONE = ".wh..wh..opq";

    private final TarHeaders headers = new TarHeaders(this::header);
    private final LayerUnpacker unpacker = new LayerUnpacker(headers);
    private final List<Named> found = new ArrayList<>();

    private record Named(String path, FileNode node, String sameAs) {}

    /**
     * Takes the next bytes.
     *
     * @throws IOException if they are no layer; the message says why
     */
    public void take(ByteBuffer bytes) throws IOException {
        unpacker.take(bytes);
    }

    private void header(TarHeaders.Header header) {
        found.add(new Named(header.path(), header.node(), header.sameAs()));
    }

    /**
     * What the image has with this layer on top. To be called at the end of the bytes.
     *
     * @param below what is there without it; stays as it is
     * @throws IOException if the bytes ended too early
     */
    public FileTree onto(FileTree below) throws IOException {
        unpacker.end();
        FileTree all = below.copy();
        // what a layer takes away was in those below it, wherever in the layer it says so
        for (Named each : found) {
            String name = each.path().substring(each.path().lastIndexOf('/') + 1);
            String folder = all.follow(FileTree.parent(each.path()));
            if (name.equals(ALL_GONE)) {
                all.empty(folder);
            } else if (name.startsWith(GONE)) {
                all.remove(
                        folder.isEmpty()
                                ? name.substring(GONE.length())
                                : folder + "/" + name.substring(GONE.length()));
            }
        }
        for (Named each : found) {
            String path = all.followParents(each.path());
            if (!path.substring(path.lastIndexOf('/') + 1).startsWith(GONE)) {
                FileNode node = each.sameAs().isEmpty()
                        ? each.node()
                        : all.at(all.followParents(each.sameAs())).orElse(each.node());
                all.put(path, node);
            }
        }
        return all;
    }

    @Override
    public void close() {
        unpacker.close();
    }
}
