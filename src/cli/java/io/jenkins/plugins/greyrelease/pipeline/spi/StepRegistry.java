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
    private final Optional<Function<String, StepHandler>> others;

    private StepRegistry(Map<String, StepHandler> handlers, Optional<Function<String, StepHandler>> others) {
        this.handlers = Collections.unmodifiableMap(handlers);
        this.others = others;
    }

    /** No steps. */
    public static StepRegistry empty() {
        return new StepRegistry(new TreeMap<>(), Optional.empty());
    }

    /** With more steps; one of the same name replaces the earlier. */
    public StepRegistry with(StepHandler... more) {
        Map<String, StepHandler> all = new TreeMap<>(handlers);
        for (StepHandler handler : more) {
            all.put(handler.name(), handler);
        }
        return new StepRegistry(all, others);
    }

    /** With something that stands for every step that it does not know, by the step's name. */
    public StepRegistry assuming(Function<String, StepHandler> anyOther) {
        return new StepRegistry(handlers, Optional.of(anyOther));
    }

    /** Without what {@link #assuming} added: a step that it does not know cannot be called. */
    public StepRegistry assumingNothing() {
        return new StepRegistry(handlers, Optional.empty());
    }

    /** Whether steps that it does not know can be called. */
    public boolean assumes() {
        return others.isPresent();
    }

    /** The step of that name. */
    public Optional<StepHandler> find(String name) {
        return Optional.ofNullable(handlers.get(name));
    }

    /** The step of that name, or what stands for it. */
    public Optional<StepHandler> findOrAssume(String name) {
        return find(name).or(() -> others.map(any -> any.apply(name)));
    }

    /** All names, sorted. */
    public Collection<String> names() {
        return handlers.keySet();
    }
}
