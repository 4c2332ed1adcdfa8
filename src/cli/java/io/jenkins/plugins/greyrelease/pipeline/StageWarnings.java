package io.jenkins.plugins.greyrelease.pipeline;

/** Gives the built-in scripts the result that steps such as {@code unstable} have set on the current stage. */
public final class StageWarnings {
    private final PipelineEngine engine;

    StageWarnings(PipelineEngine engine) {
        this.engine = engine;
    }

    /** Returns the name of the worst result set on the current stage. */
    public String ofStage() {
        return engine.stageWarning().name();
    }
}
