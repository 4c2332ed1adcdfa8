package io.jenkins.plugins.greyrelease.jenkins.stage

import org.jenkinsci.plugins.workflow.cps.DSL

/**
 * Calls a release step with a block that runs one stage. ReleaseStages runs that block once for each phase.
 *
 * This script runs outside the sandbox, so it must only pass on the pipeline's values and never call them. Running
 * pipelines store this class. Never rename it or its fields.
 */
class ReleaseScript implements Serializable {
    private static final long serialVersionUID = 1L

    private final DSL dsl
    private final String step

    ReleaseScript(DSL dsl, String step) {
        this.dsl = dsl
        this.step = step
    }

    def call(Object... arguments) {
        DSL steps = dsl
        StagedCall staged = new StagedCall(arguments)
        // Jenkins saves local variables with the pipeline, and the arguments need not be serializable.
        arguments = null
        return staged.$invoke(steps, step) {
            steps.stage(staged.stageName) {
                while (steps.greyReleaseProgress()) {
                    steps.greyReleaseCheck(staged.block)
                }
            }
        }
    }
}
