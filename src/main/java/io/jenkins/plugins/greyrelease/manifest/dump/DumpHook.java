package io.jenkins.plugins.greyrelease.manifest.dump;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.LifecycleHandlerBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The command of the hook. Its last arguments are the container's own hook, so a template needs no other record of its
 * original state. Never change the order of the arguments, because they are stored in clusters.
 *
 * @param prefix the directory of the dumps, followed by the container's name
 * @param seconds the time limit of the check and the dump together
 * @param check the shell command of the health check
 * @param dump the shell command that prints the dump
 */
public record DumpHook(String prefix, int seconds, int checkSeconds, DumpLimits limits, String check, String dump) {
    private static final String SCRIPT = ShellText.script("hook.sh");
    private static final String NAME = "grey-dump";
    private static final int KIND_INDEX = 4;
    private static final int OWN_HOOK_INDEX = 12;

    /** Matches the arguments from the name to the limits. */
    private static final Pattern SETTINGS = Pattern.compile(NAME + " (absent|none|exec|sleep) \\S+( [0-9]{1,9}){4}");

    /** Returns the hook of a container, or empty if the container does not have this hook. */
    public static Optional<DumpHook> of(Container container) {
        return command(container)
                .map(words -> new DumpHook(
                        words.get(5),
                        Integer.parseInt(words.get(6)),
                        Integer.parseInt(words.get(7)),
                        new DumpLimits(Integer.parseInt(words.get(8)), Integer.parseInt(words.get(9))),
                        words.get(10),
                        words.get(11)));
    }

    private static Optional<List<String>> command(Container container) {
        return Optional.ofNullable(container.getLifecycle())
                .map(Lifecycle::getPreStop)
                .map(LifecycleHandler::getExec)
                .map(ExecAction::getCommand)
                .filter(words -> words.size() >= OWN_HOOK_INDEX
                        && SETTINGS.matcher(String.join(" ", words.subList(3, 10)))
                                .matches());
    }

    /** Returns the {@code preStop} hook that the container would have without this hook. */
    public static Optional<LifecycleHandler> ownHook(Container container) {
        return Optional.ofNullable(ownLifecycle(container)).map(Lifecycle::getPreStop);
    }

    /** Returns the lifecycle that the container would have without this hook. */
    static @CheckForNull Lifecycle ownLifecycle(Container container) {
        Optional<List<String>> words = command(container);
        if (words.isEmpty()) {
            return container.getLifecycle();
        }
        String kind = words.get().get(KIND_INDEX);
        List<String> own = words.get().subList(OWN_HOOK_INDEX, words.get().size());
        Lifecycle lifecycle = new LifecycleBuilder(container.getLifecycle()).build();
        lifecycle.setPreStop(null);
        if (kind.equals("sleep") && String.join(" ", own).matches("sleep [0-9]{1,18}")) {
            lifecycle.setPreStop(new LifecycleHandlerBuilder()
                    .withNewSleep(Long.valueOf(own.get(1)))
                    .build());
        } else if (!own.isEmpty()) {
            lifecycle.setPreStop(exec(own));
        }
        return kind.equals("absent") && lifecycle.equals(new Lifecycle()) ? null : lifecycle;
    }

    /** Returns the container's lifecycle with this hook. The container's own hook must be a command or a sleep. */
    Lifecycle addedTo(Container container) {
        Lifecycle own = ownLifecycle(container);
        LifecycleHandler hook = own == null ? null : own.getPreStop();
        List<String> words =
                new ArrayList<>(List.of("sh", "-c", SCRIPT, NAME, own == null ? "absent" : "none", prefix));
        List.of(seconds, checkSeconds, limits.mebibytes(), limits.keep()).forEach(each -> words.add(each.toString()));
        words.addAll(List.of(check, dump));
        if (hook != null && hook.getExec() != null) {
            words.set(KIND_INDEX, "exec");
            words.addAll(hook.getExec().getCommand());
        } else if (hook != null) {
            words.set(KIND_INDEX, "sleep");
            words.addAll(List.of("sleep", hook.getSleep().getSeconds().toString()));
        }
        return new LifecycleBuilder(own == null ? new Lifecycle() : own)
                .withPreStop(exec(words))
                .build();
    }

    private static LifecycleHandler exec(List<String> words) {
        return new LifecycleHandlerBuilder()
                .withExec(new ExecAction(new ArrayList<>(words)))
                .build();
    }

    /**
     * Returns a template for display, in which a summary replaces each hook. The scripts are too long to review, and
     * the check can contain the credentials of a probe.
     */
    public static PodTemplateSpec summarized(PodTemplateSpec template) {
        if (template.getSpec() == null
                || template.getSpec().getContainers().stream().allMatch(each -> of(each).isEmpty())) {
            return template;
        }
        PodTemplateSpec copy = new PodTemplateSpecBuilder(template).build();
        for (Container container : copy.getSpec().getContainers()) {
            of(container).ifPresent(hook -> {
                String hash = Hashes.sha256(command(container).orElseThrow().toString());
                container.setLifecycle(ownLifecycle(container));
                container.setAdditionalProperty("dumpOnFailure", hook.summary(hash.substring(0, 10)));
            });
        }
        return copy;
    }

    private Map<String, Object> summary(String hash) {
        return Map.of(
                "command",
                JvmDump.isCommand(dump) ? "JVM thread dump" : dump,
                "healthCheck",
                Map.of("command", HealthCheck.isProbe(check) ? "the liveness probe" : check),
                "preStop",
                "script " + hash + ", timeout " + seconds + "s, keeps " + limits.keep() + " of up to "
                        + limits.mebibytes() + " MiB");
    }
}
