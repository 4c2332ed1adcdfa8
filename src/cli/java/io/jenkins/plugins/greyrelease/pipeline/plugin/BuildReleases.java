package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.step.RunReleases;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.util.ArrayList;
import java.util.List;

/** The releases that the steps of one build have started, excluding rollbacks. Used on the pipeline's thread only. */
final class BuildReleases {
    private final List<ReleaseRun> runs = new ArrayList<>();

    static BuildReleases of(StepContext context) {
        return context.build().shared(BuildReleases.class, BuildReleases::new);
    }

    void add(ReleaseRun run) {
        runs.add(run);
    }

    /**
     * Returns the releases of an app that this build has started. The result also tells whether the build is already
     * failing when it reaches the calling step.
     */
    RunReleases seenBy(StepContext context, String namespace, String app) {
        List<ReleaseRun> ofApp = runs.stream()
                .filter(run -> run.spec().namespace().equals(namespace)
                        && run.spec().members().stream()
                                .anyMatch(member -> member.app().equals(app)))
                .toList();
        return new RunReleases(
                context.isFailing() && (!ofApp.isEmpty() || context.mayRelease(namespace, app)),
                ofApp.stream()
                        .filter(run ->
                                run.release() != null && !run.release().id().isEmpty())
                        .map(run -> new RunReleases.Started(
                                run.spec()
                                        .members()
                                        .get(0)
                                        .memberOf()
                                        .map(group ->
                                                group.memberId(run.release().id(), app))
                                        .orElse(run.release().id()),
                                run.spec().clusters(),
                                !run.release().result().isDone()))
                        .toList());
    }
}
