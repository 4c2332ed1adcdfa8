package io.jenkins.plugins.greyrelease.pipeline;

import groovy.lang.GroovyObjectSupport;

/** The global {@code steps}. Classes that receive it can call steps through it. */
final class StepsObject extends GroovyObjectSupport {

    private final PipelineEngine engine;

    StepsObject(PipelineEngine engine) {
        this.engine = engine;
    }

    @Override
    public Object invokeMethod(String name, Object args) {
        return PipelineScript.call(engine, name, (Object[]) args);
    }
}
