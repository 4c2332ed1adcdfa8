package io.jenkins.plugins.greyrelease.image;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.image.VerifiedBody.WrongBytesException;
import io.jenkins.plugins.greyrelease.image.tree.FileTree;
import io.jenkins.plugins.greyrelease.image.tree.LayerNames;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Which folders, links and files images have. It is in no document: every layer is read once, and none of it is kept
 * but names. Trees are known by the digests of their layers, which are checked, so that no registry can answer for
 * another one.
 *
 * <p>Thread-safe; nothing blocks.
 */
public final class FileTrees {
    /** So many names are kept at most, some 30 MB: those of a dozen usual base images. */
    private static final int MOST_NAMES = 250_000;

    private static final int PIECE = 256 * 1024;

    private final Map<List<Digest>, CompletableFuture<FileTree>> known = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * What an image has.
     *
     * @param layers from the lowest to the uppermost; those with addresses of their own are passed over
     * @return not to be changed; fails with {@link HttpFailure}
     */
    public CompletableFuture<FileTree> of(Registry registry, String repository, List<Descriptor> layers) {
        List<Descriptor> own =
                layers.stream().filter(layer -> !layer.elsewhere()).toList();
        List<Digest> digests = own.stream().map(Descriptor::digest).toList();
        CompletableFuture<FileTree> tree;
        int below = own.size();
        synchronized (known) {
            CompletableFuture<FileTree> there = known.get(digests);
            if (there != null) {
                return there;
            }
            tree = CompletableFuture.completedFuture(new FileTree());
            while (below > 0) {
                CompletableFuture<FileTree> lower = known.get(digests.subList(0, --below));
                if (lower != null) {
                    tree = lower;
                    break;
                }
            }
            CompletableFuture<FileTree> result = new CompletableFuture<>();
            known.put(List.copyOf(digests), result);
            for (Descriptor layer : own.subList(below, own.size())) {
                tree = tree.thenCompose(lower -> new Reading(registry, repository, layer, lower).run());
            }
            tree.whenComplete((read, failure) -> ended(digests, result, read, failure));
            return result;
        }
    }

    private void ended(List<Digest> digests, CompletableFuture<FileTree> result, FileTree read, Throwable failure) {
        synchronized (known) {
            if (failure != null) {
                known.remove(digests);
            }
        }
        if (failure != null) {
            result.completeExceptionally(failure);
            return;
        }
        result.complete(read);
        synchronized (known) {
            forget(digests);
        }
    }

    /** What was not used for longest goes first. */
    private void forget(List<Digest> newest) {
        int names = known.values().stream().mapToInt(FileTrees::size).sum();
        Iterator<Map.Entry<List<Digest>, CompletableFuture<FileTree>>> oldest =
                known.entrySet().iterator();
        while (names > MOST_NAMES && oldest.hasNext()) {
            Map.Entry<List<Digest>, CompletableFuture<FileTree>> each = oldest.next();
            if (each.getValue().isDone() && !each.getKey().equals(newest)) {
                names -= size(each.getValue());
                oldest.remove();
            }
        }
    }

    private static int size(CompletableFuture<FileTree> tree) {
        return tree.isDone() && !tree.isCompletedExceptionally() ? tree.join().size() : 0;
    }

    /** One layer on its way. */
    private static final class Reading {
        private final Registry registry;
        private final String repository;
        private final Descriptor layer;
        private final FileTree below;
        private final VerifiedBody bytes;
        private final LayerNames names = new LayerNames();
        private final CompletableFuture<FileTree> result = new CompletableFuture<>();
        private long position;

        Reading(Registry registry, String repository, Descriptor layer, FileTree below) {
            this.registry = registry;
            this.repository = repository;
            this.layer = layer;
            this.below = below;
            this.bytes = new VerifiedBody(layer, registry.blob(repository, layer.digest()));
        }

        CompletableFuture<FileTree> run() {
            result.whenComplete((tree, failure) -> {
                bytes.close();
                names.close();
            });
            Futures.onSuccess(bytes.openAt(0), result, opened -> readOn());
            return result;
        }

        /** What is there already is taken at once, however much it is: no call stands on the one before. */
        private void readOn() {
            while (!result.isDone()) {
                CompletableFuture<ByteBuffer> next = bytes.next(PIECE);
                if (!next.isDone()) {
                    next.whenComplete((piece, failure) -> {
                        take(piece, failure);
                        readOn();
                    });
                    return;
                }
                next.whenComplete(this::take);
            }
        }

        private void take(ByteBuffer piece, Throwable failure) {
            if (failure != null) {
                result.completeExceptionally(
                        failure.getCause() instanceof WrongBytesException
                                ? broken("what it has as this layer is something else")
                                : failure);
                return;
            }
            try {
                position += piece.remaining();
                names.take(piece);
                if (position == layer.size()) {
                    result.complete(names.onto(below));
                }
            } catch (IOException | IllegalArgumentException e) {
                result.completeExceptionally(broken(e.getMessage()));
            } catch (RuntimeException e) {
                // This runs in a callback. An exception that escaped would leave every build on this base waiting.
                result.completeExceptionally(e);
            }
        }

        private HttpFailure broken(String why) {
            return HttpFailure.unexpected(
                    "registry " + registry.name(),
                    "read which folders layer " + layer.digest() + " of " + repository + " has",
                    why,
                    "delete the image there and push it again, or build on another one");
        }
    }
}
