package io.jenkins.plugins.greyrelease.manifest.dump;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.TemplateEdit;
import java.util.List;
import java.util.Optional;

/** Adds the dump hook to a pod template, or removes it. */
public sealed interface DumpEdit extends TemplateEdit {
    /** The container that the user has specified. */
    Optional<String> container();

    /**
     * The commands of a hook.
     *
     * @param check the program and arguments of the health check; empty for the liveness probe
     * @param dump the program and arguments that print the dump; empty for a JVM thread dump
     * @param process a text in the command line of the JVM; empty for all JVMs
     * @param assumesProbe whether a missing liveness probe is accepted, as for the generated apps of a rehearsal
     */
    record Commands(List<String> check, List<String> dump, String process, boolean assumesProbe) {
        public Commands {
            check = List.copyOf(check);
            dump = List.copyOf(dump);
        }
    }

    /**
     * Adds the hook to one container, or replaces it. The hooks of other containers stay.
     *
     * @param container empty for the app's main container
     * @param timeout the time limit in seconds; empty to derive it from the grace period
     */
    record Add(
            Optional<String> container,
            Commands commands,
            Optional<Integer> timeout,
            DumpLimits limits,
            String directory)
            implements DumpEdit {
        /** Returns this edit for a rehearsal. */
        public Add assumingProbe() {
            Commands assuming = new Commands(commands.check(), commands.dump(), commands.process(), true);
            return new Add(container, assuming, timeout, limits, directory);
        }

        /** @throws ManifestException if the container does not exist */
        public Container target(String mainContainer, PodTemplateSpec template) {
            return named(container.orElse(mainContainer), template.getSpec());
        }

        /** @throws ManifestException if the container's liveness probe is needed and cannot be repeated */
        public HealthCheck check(Container target) {
            if (!commands.check().isEmpty()) {
                return HealthCheck.running(commands.check());
            }
            return commands.assumesProbe() && target.getLivenessProbe() == null
                    ? HealthCheck.running(List.of("true"))
                    : HealthCheck.of(target);
        }

        @Override
        public PodTemplateSpec applied(String mainContainer, PodTemplateSpec template) {
            PodTemplateSpec result = new PodTemplateSpecBuilder(template).build();
            Container target = target(mainContainer, result);
            rejectConflicts(result.getSpec(), target);
            DumpTime time = DumpTime.of(result.getSpec(), target, timeout);
            String dump = commands.dump().isEmpty()
                    ? JvmDump.command(time.dumpSeconds(), commands.process())
                    : ShellText.program(ShellText.quoted(commands.dump()));
            String prefix = directory + "/" + target.getName();
            target.setLifecycle(new DumpHook(
                            prefix,
                            time.seconds(),
                            time.checkSeconds(),
                            limits,
                            check(target).command(),
                            dump)
                    .addedTo(target));
            VolumeMount mount = new VolumeMountBuilder()
                    .withName(DumpVolume.NAME)
                    .withMountPath(directory)
                    .build();
            target.setVolumeMounts(NamedItems.with(target.getVolumeMounts(), VolumeMount::getName, mount));
            EnvVar address = new EnvVarBuilder()
                    .withName(HealthCheck.POD_IP)
                    .withNewValueFrom()
                    .withNewFieldRef("v1", "status.podIP")
                    .endValueFrom()
                    .build();
            target.setEnv(NamedItems.with(target.getEnv(), EnvVar::getName, address));
            DumpVolume.update(result);
            DumpVolume.storageProblem(result.getSpec(), result.getSpec()).ifPresent(problem -> {
                throw rejected(problem);
            });
            return result;
        }

        private void rejectConflicts(PodSpec pod, Container target) {
            String named = "container " + target.getName();
            if (DumpHook.ownHook(target)
                    .filter(hook -> hook.getExec() == null && hook.getSleep() == null)
                    .isPresent()) {
                throw rejected(named + " has a preStop hook that sends a request, and a container can have only one"
                        + " preStop hook. Replace that hook with an exec hook, which dumpOnFailure keeps");
            }
            if (pod.getVolumes().stream()
                    .anyMatch(each -> each.getName().equals(DumpVolume.NAME) && each.getEmptyDir() == null)) {
                throw rejected("the pod already has a volume named " + DumpVolume.NAME + ". Rename that volume");
            }
            for (VolumeMount mount : target.getVolumeMounts()) {
                if (mount.getName().equals(DumpVolume.NAME) && !wasEdited(target)) {
                    throw rejected(named + " already mounts the volume " + DumpVolume.NAME + ". Remove that mount");
                }
                if (!mount.getName().equals(DumpVolume.NAME)
                        && (mount.getMountPath() + "/").startsWith(directory + "/")) {
                    throw rejected(named + " already mounts a volume at " + mount.getMountPath()
                            + ". Set 'mountPath' to another directory");
                }
            }
        }

        /** The quoting keeps different settings apart. */
        @Override
        public String key() {
            return "dump hook "
                    + ShellText.quoted(List.of(
                            container.orElse(""),
                            ShellText.quoted(commands.check()),
                            ShellText.quoted(commands.dump()),
                            commands.process(),
                            timeout.orElse(0) + " " + limits.mebibytes() + " " + limits.keep(),
                            directory));
        }
    }

    /** @param container empty for all containers */
    record Remove(Optional<String> container) implements DumpEdit {
        @Override
        public PodTemplateSpec applied(String mainContainer, PodTemplateSpec template) {
            PodTemplateSpec result = new PodTemplateSpecBuilder(template).build();
            List<Container> targets = container
                    .map(name -> List.of(named(name, result.getSpec())))
                    .orElse(result.getSpec().getContainers())
                    .stream()
                    .filter(DumpEdit::wasEdited)
                    .toList();
            if (targets.isEmpty()) {
                return template;
            }
            for (Container target : targets) {
                target.setLifecycle(DumpHook.ownLifecycle(target));
                target.setVolumeMounts(
                        NamedItems.without(target.getVolumeMounts(), VolumeMount::getName, DumpVolume.NAME));
                target.setEnv(NamedItems.without(target.getEnv(), EnvVar::getName, HealthCheck.POD_IP));
            }
            DumpVolume.update(result);
            return result;
        }

        @Override
        public String key() {
            return "no dump hook " + container.orElse("");
        }
    }

    /** The variable and the mount remain if a later release of a manifest overwrites the hook. */
    private static boolean wasEdited(Container container) {
        return DumpHook.of(container).isPresent()
                || container.getEnv().stream().anyMatch(each -> each.getName().equals(HealthCheck.POD_IP));
    }

    private static Container named(String name, PodSpec pod) {
        List<String> names =
                pod.getContainers().stream().map(Container::getName).toList();
        if (!names.contains(name)) {
            throw rejected("container " + name + " does not exist in the pod template. Set 'container' to one of: "
                    + String.join(", ", names));
        }
        return pod.getContainers().get(names.indexOf(name));
    }

    private static ManifestException rejected(String problem) {
        return new ManifestException(List.of(problem));
    }
}
