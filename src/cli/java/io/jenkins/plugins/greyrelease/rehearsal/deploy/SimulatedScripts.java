package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepAnswer;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Simulates the effect of one step's {@code deploy} or {@code gitops} commands, which a rehearsal never runs. */
public final class SimulatedScripts {
    /** The time that a GitOps controller takes to apply a commit. */
    private static final Duration SYNC_TIME = Duration.ofSeconds(10);

    private final ToolStep step;
    private final StepContext context;
    private final Function<String, ApiServer> servers;
    /** The Deployments before the first command, by cluster. The app comes first. */
    private final Map<String, List<Deployment>> originals = new HashMap<>();

    public SimulatedScripts(ToolStep step, StepContext context, Function<String, ApiServer> servers) {
        this.step = step;
        this.context = context;
        this.servers = servers;
    }

    /** Describes the simulated effect, without the commands, which can contain secrets. */
    public static String assumption(ToolStep step) {
        return "the commands of '" + step.tool().type().parameter() + "' are not run. The rehearsal "
                + (step.args().image().isPresent() ? "sets the image to $GREY_IMAGE" : "changes a pod annotation")
                + " for \"apply\", and restores the pod templates for \"undo\"";
    }

    /** @throws DeployException if an answer for {@code sh} makes the command fail */
    public void run(String script, Map<String, String> variables) {
        StepAnswer answer = context.answers().find("sh", script);
        if (answer.exitCode() != 0) {
            throw DeployException.failed("it exited with code " + answer.exitCode() + " (" + answer.source() + ")");
        }
        DeployScripts scripts = (DeployScripts) step.tool();
        ApiServer server = servers.apply(variables.get("GREY_CLUSTER"));
        String image = variables.get("GREY_IMAGE");
        List<Deployment> before = originals.computeIfAbsent(
                server.cluster(), cluster -> Stream.concat(Stream.of(step.args().app()), step.workloads().stream())
                        .flatMap(name -> find(server, name).stream())
                        .toList());
        // One script can serve as both commands.
        boolean undoes = script.equals(scripts.undo())
                && (!script.equals(scripts.apply())
                        || before.stream()
                                .limit(1)
                                .anyMatch(
                                        app -> PodImages.includes(app.getSpec().getTemplate(), image)));
        Runnable effect =
                () -> before.forEach(old -> find(server, old.getMetadata().getName())
                        .ifPresent(live -> server.update(
                                SimulatedApply.USER,
                                Kind.DEPLOYMENT,
                                live.edit()
                                        .editSpec()
                                        .withTemplate(undoes ? old.getSpec().getTemplate() : newTemplate(old, image))
                                        .endSpec()
                                        .build())));
        if (scripts.type() == DeployTool.Type.GITOPS) {
            context.scheduler().after(SYNC_TIME, effect);
        } else {
            effect.run();
        }
    }

    private Optional<Deployment> find(ApiServer server, String name) {
        return server.find(Kind.DEPLOYMENT, step.args().namespace(), name);
    }

    private PodTemplateSpec newTemplate(Deployment old, String image) {
        PodTemplateSpec template = old.getSpec().getTemplate();
        PodTemplateSpec changed = !image.isEmpty()
                        && old.getMetadata().getName().equals(step.args().app())
                ? step.withImage(old, image)
                : PodImages.replaced(
                        template, each -> PodImages.path(each).equals(PodImages.path(image)) ? image : each);
        return changed.equals(template)
                ? template.edit()
                        .editOrNewMetadata()
                        .addToAnnotations("checksum/rehearsal", "step " + context.id())
                        .endMetadata()
                        .build()
                : changed;
    }
}
