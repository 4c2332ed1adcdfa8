package io.jenkins.plugins.greyrelease.simulator.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WatchListener;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** Streams a watch to the client, one line for each event, in order. */
final class EventFeed<T> extends WatchFeed implements WatchListener<T> {
    private final Kind<?> kind;
    private final Wish wish;
    private boolean taken;

    /**
     * The watch options that the client requested.
     *
     * @param form converts objects to the requested format
     */
    record Wish(boolean bookmarks, FieldFilter filter, UnaryOperator<JsonNode> form) {}

    /** @param writing an executor on which writes may block */
    EventFeed(Kind<?> kind, ServedReply reply, Wish wish, RealTime time, Executor writing) {
        super(reply, time, writing);
        this.kind = kind;
        this.wish = wish;
    }

    @Override
    public void opened() {
        taken = true;
        write(ServedReply::begin);
    }

    @Override
    public void event(Type type, T object) {
        JsonNode tree = WireTexts.tree(object);
        if (wish.filter().passes(tree)) {
            line(type.name(), wish.form().apply(tree));
        }
    }

    @Override
    public void bookmark(String resourceVersion) {
        if (wish.bookmarks()) {
            ObjectNode object = WireTexts.empty().put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
            object.putObject("metadata").put("resourceVersion", resourceVersion);
            line("BOOKMARK", object);
        }
    }

    @Override
    public void closed(KubeException cause) {
        if (!taken) {
            write(reply -> reply.refuse(cause));
        } else if (cause.status() > 0) {
            line("ERROR", WireTexts.failure(cause));
        }
        end();
    }

    private void line(String type, JsonNode object) {
        ObjectNode event = WireTexts.empty().put("type", type);
        event.set("object", object);
        write(reply -> reply.line(event));
    }
}
