package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.check.SourceCheck;
import java.util.Set;

/**
 * Connects the static check of a script to the run. It provides the run's globals to the check, and registers the
 * script's libraries, imports and declarations with the run.
 */
record ScriptSurroundings(PipelineEngine engine) implements SourceCheck.Surroundings {

    @Override
    public Set<String> globals() {
        return engine.libraries().names();
    }

    @Override
    public String shown(String source) {
        return engine.places().shown(source);
    }

    @Override
    public void library(String name) {
        engine.libraries().use(name);
    }

    @Override
    public void imported(String type) {
        engine.compiler().imported(type, !engine.libraries().missing().isEmpty());
    }

    @Override
    public void importedAll(String name) {
        engine.compiler().importedAll(name);
    }

    @Override
    public void declared(Set<String> names) {
        engine.names().declare(names);
    }
}
