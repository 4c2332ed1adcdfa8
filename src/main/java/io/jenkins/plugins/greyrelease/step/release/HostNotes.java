package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the notes of checks in memory, and in the release step's state if the host persists that across restarts. */
final class HostNotes implements CheckNotes {
    private static final String PREFIX = "check ";

    private final StepEnvironment host;
    private final Map<String, String> notes = new ConcurrentHashMap<>();

    HostNotes(StepEnvironment host) {
        this.host = host;
    }

    @Override
    public Optional<String> get(String name) {
        return Optional.ofNullable(notes.get(name)).or(() -> host.kept(PREFIX + name));
    }

    @Override
    public CompletableFuture<Void> put(String name, String text) {
        notes.put(name, text);
        return host.keep(PREFIX + name, text);
    }
}
