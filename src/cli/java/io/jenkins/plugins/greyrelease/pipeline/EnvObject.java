package io.jenkins.plugins.greyrelease.pipeline;

import groovy.lang.GroovyObjectSupport;
import java.util.Map;

/** The global {@code env}. */
final class EnvObject extends GroovyObjectSupport {

    private final PipelineEngine engine;

    EnvObject(PipelineEngine engine) {
        this.engine = engine;
    }

    /** All variables in scope at the script's current position. */
    public Map<String, String> getEnvironment() {
        return engine.env();
    }

    @Override
    public Object getProperty(String name) {
        String value = engine.env().get(name);
        return value == null && !engine.isRemoved(name) ? engine.names().unset("env", name) : value;
    }

    @Override
    public void setProperty(String name, Object value) {
        engine.build().assign(name, engine.assumedAnswers().text(value));
    }
}
