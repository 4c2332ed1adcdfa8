package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.BuildResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepAnswers;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What surrounds a run; immutable.
 *
 * @param workspace files that the run sees
 * @param answers for outside effects
 * @param environment variables that Jenkins would set, such as BRANCH_NAME
 * @param parameters values for build parameters; the others take their defaults
 * @param libraries folders of shared libraries by name
 * @param previous result of the build before
 * @param contrary assumed answers that are not what is usually assumed, by {@code Assumption.key}: the text that they
 *     are, or empty if they only differ
 */
public record PipelineOptions(
        Workspace workspace,
        StepAnswers answers,
        Map<String, String> environment,
        Map<String, Object> parameters,
        Map<String, Path> libraries,
        Optional<BuildResult> previous,
        Map<String, String> contrary) {

    /** No files, everything assumed. */
    public static PipelineOptions defaults() {
        return new PipelineOptions(
                Workspace.inMemory(), StepAnswers.NONE, Map.of(), Map.of(), Map.of(), Optional.empty(), Map.of());
    }

    /** With the files under a folder, which are only read. */
    public PipelineOptions workspace(Workspace files) {
        return new PipelineOptions(files, answers, environment, parameters, libraries, previous, contrary);
    }

    /** With answers for outside effects. */
    public PipelineOptions answers(StepAnswers known) {
        return new PipelineOptions(workspace, known, environment, parameters, libraries, previous, contrary);
    }

    /** With more environment variables. */
    public PipelineOptions environment(Map<String, String> more) {
        return new PipelineOptions(
                workspace, answers, merged(environment, more), parameters, libraries, previous, contrary);
    }

    /** With more build parameters. */
    public PipelineOptions parameters(Map<String, ?> more) {
        Map<String, Object> all = merged(parameters, more);
        return new PipelineOptions(workspace, answers, environment, all, libraries, previous, contrary);
    }

    /** With a shared library: a folder with {@code vars} and {@code src}. */
    public PipelineOptions library(String name, Path folder) {
        Map<String, Path> all = merged(libraries, Map.of(name, folder));
        return new PipelineOptions(workspace, answers, environment, parameters, all, previous, contrary);
    }

    /** With a build before this one. */
    public PipelineOptions previous(BuildResult before) {
        return new PipelineOptions(
                workspace, answers, environment, parameters, libraries, Optional.of(before), contrary);
    }

    /** With assumed answers that are not what is usually assumed: what they decide is decided otherwise. */
    public PipelineOptions contrary(Map<String, String> answers) {
        return new PipelineOptions(
                workspace, this.answers, environment, parameters, libraries, previous, Map.copyOf(answers));
    }

    private static <V> Map<String, V> merged(Map<String, V> old, Map<String, ? extends V> more) {
        Map<String, V> all = new LinkedHashMap<>(old);
        all.putAll(more);
        return all;
    }
}
