package io.jenkins.plugins.greyrelease.pipeline;

/** What steps such as {@code unstable} have said of the stage where the script is; for our own scripts. */
public final class StageWarnings {
    private final PipelineEngine engine;

    StageWarnings(PipelineEngine engine) {
        this.engine = engine;
    }

    /** The worst of it, as a result's name. */
    public String ofStage() {
        return engine.stageWarning().name();
    }
}
