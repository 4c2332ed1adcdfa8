package io.jenkins.plugins.greyrelease.step.pod;

import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.choice;
import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.optional;
import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.required;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;

/** {@code podExec}'s name and parameters. */
public final class PodExecSpec {
    /** Runs a command in many pods. */
    public static final StepSpec POD_EXEC = new StepSpec(
            "podExec",
            "Runs a command in all pods of an app, or of one version, in all clusters.",
            Optional.empty(),
            List.of(
                    required("app", Type.TEXT, "Name of the Deployment."),
                    required(
                            "command",
                            Type.TEXTS,
                            "A text is run by the container's sh; a list is a program and its arguments."),
                    optional("namespace", Type.TEXT, "default", "Where the Deployment lives, in every cluster."),
                    optional("clusters", Type.TEXTS, "all that run the app", "Names or 'label:value', in order."),
                    optional(
                            "image",
                            Type.TEXT,
                            "all versions",
                            "Only pods that run this image: the tag of the app's image, such as '2.0', or the name"
                                    + " and tag or the whole reference of any image in the pod."),
                    optional("podSelector", Type.TEXT, "all pods of the app", "Only pods with these labels."),
                    optional(
                            "container",
                            Type.TEXT,
                            "the one that the pod names as its default, else the first",
                            "Name of the container."),
                    optional(
                            "asUser",
                            Type.TEXT,
                            "the user of the container",
                            "Runs it as this user, if the image has su-exec, setpriv or runuser."),
                    optional("timeout", Type.DURATION, "1m", "How long the command may take in each pod."),
                    optional("maxParallel", Type.INTEGER, "10", "In how many pods it runs at the same time."),
                    optional("maxOutput", Type.INTEGER, "64", "How many kilobytes of output are kept for each pod."),
                    choice(
                            "onFailure",
                            List.of("fail", "ignore"),
                            "If the command fails in a pod: fail the step, or only return the exit codes.")),
            false);

    private PodExecSpec() {}
}
