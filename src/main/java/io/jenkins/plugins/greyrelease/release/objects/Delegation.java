package io.jenkins.plugins.greyrelease.release.objects;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import java.time.Duration;
import java.util.Optional;

/**
 * The part of a {@link Journal} for a release that another tool applies. It holds no commands, because anyone who can
 * write Secrets could then run code on an agent.
 *
 * @param fingerprint see {@code Change.Delegated}
 * @param request identifies the execution of the step
 * @param image the image that the app must have after the tool has run; empty if it is unknown
 * @param captured whether the new pod templates were read from the held workloads. Until then they are predictions
 * @param sharesConfig whether the tool can change configuration that the old pods read
 * @param helm null unless the tool is Helm
 */
public record Delegation(
        DeployTool.Type tool,
        long timeoutSeconds,
        String fingerprint,
        String request,
        String image,
        PodTemplateSpec oldTemplate,
        PodTemplateSpec newTemplate,
        boolean captured,
        boolean sharesConfig,
        @CheckForNull HelmPlan helm) {

    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }

    public Optional<HelmPlan> helmPlan() {
        return Optional.ofNullable(helm);
    }

    /** Whether a controller keeps applying the version in Git, so that the release must not write pod templates. */
    public boolean followsGit() {
        return tool == DeployTool.Type.GITOPS;
    }

    /** Whether the release is a {@code rollback} step, which must succeed even if Helm cannot run. */
    public boolean restores() {
        return helmPlan().filter(plan -> plan.toRevision() > 0).isPresent();
    }

    public Delegation withCaptured(PodTemplateSpec template) {
        return new Delegation(
                tool, timeoutSeconds, fingerprint, request, image, oldTemplate, template, true, sharesConfig, helm);
    }

    /** Names a command in messages. A Helm rollback is spelled out, so that a user can run it. */
    public String describe(boolean undoes, String namespace) {
        return helmPlan()
                .map(plan -> undoes || restores()
                        ? "'" + plan.rollbackCommand(undoes, namespace) + "'"
                        : "'helm upgrade " + plan.release() + "'")
                .orElse(undoes ? "the undo command" : "the apply command");
    }
}
