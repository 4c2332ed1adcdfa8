package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The steps a Jenkinsfile can call; immutable. */
public final class StepRegistry {

    private final Map<String, StepHandler> handlers;
    private final Optional<Function<String, StepHandler>> fallback;

    private StepRegistry(Map<String, StepHandler> handlers, Optional<Function<String, StepHandler>> fallback) {
        this.handlers = Collections.unmodifiableMap(handlers);
        this.fallback = fallback;
    }

    public static StepRegistry empty() {
        return new StepRegistry(new TreeMap<>(), Optional.empty());
    }

    /** Returns a copy with additional steps. A step replaces an earlier step with the same name. */
    public StepRegistry with(StepHandler... additional) {
        Map<String, StepHandler> all = new TreeMap<>(handlers);
        for (StepHandler handler : additional) {
            all.put(handler.name(), handler);
        }
        return new StepRegistry(all, fallback);
    }

    /** Returns a copy with a fallback that creates a handler for any unknown step name. */
    public StepRegistry assuming(Function<String, StepHandler> fallback) {
        return new StepRegistry(handlers, Optional.of(fallback));
    }

    /** Returns a copy without the fallback of {@link #assuming}, so that unknown steps cannot be called. */
    public StepRegistry assumingNothing() {
        return new StepRegistry(handlers, Optional.empty());
    }

    /** Whether unknown steps can be called. */
    public boolean assumes() {
        return fallback.isPresent();
    }

    public Optional<StepHandler> find(String name) {
        return Optional.ofNullable(handlers.get(name));
    }

    /** Returns the step with this name, or else the fallback handler. */
    public Optional<StepHandler> findOrAssume(String name) {
        return find(name).or(() -> fallback.map(any -> any.apply(name)));
    }

    /** All names, sorted. */
    public Collection<String> names() {
        return handlers.keySet();
    }
}
