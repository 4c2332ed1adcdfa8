package io.jenkins.plugins.greyrelease.notify;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends notices to all destinations that want them. Their configuration may change at any time.
 *
 * <p>Thread-safe.
 */
public final class NotificationSender implements NoticeListener {
    private final Supplier<List<Destination>> destinations;
    private final Executor executor;
    private final Consumer<String> log;
    private final Map<String, DestinationSender> sender = new TreeMap<>();

    /**
     * @param destinations as they are configured now; may fail if they are wrong
     * @param executor where secrets are read and bodies written
     * @param log takes what people should know: what was dropped, and why
     */
    public NotificationSender(Supplier<List<Destination>> destinations, Executor executor, Consumer<String> log) {
        this.destinations = destinations;
        this.executor = executor;
        this.log = log;
    }

    @Override
    public void hear(Notice notice) {
        List<Destination> all;
        try {
            all = destinations.get();
        } catch (RuntimeException e) {
            log.accept("nobody is notified of " + notice.id() + ": " + e.getMessage());
            return;
        }
        all.stream().filter(each -> each.wants(notice)).forEach(each -> destinationSender(each.name())
                .take(each, notice));
    }

    private synchronized DestinationSender destinationSender(String name) {
        return sender.computeIfAbsent(name, same -> new DestinationSender(same, executor, log));
    }

    /** Completes when nothing waits to be sent. */
    public synchronized CompletableFuture<Void> idle() {
        return CompletableFuture.allOf(
                sender.values().stream().map(DestinationSender::idle).toArray(CompletableFuture<?>[]::new));
    }
}
