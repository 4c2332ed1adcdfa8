package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.check.SourceCheck;
import java.util.Set;

/** Tells the check of each script what the run has, and the run what the script names. */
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
