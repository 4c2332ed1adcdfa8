package io.jenkins.plugins.greyrelease.step.release;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.TemplatePatch;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpEdit;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.CommonParameters;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.capacity.AdvisedPatch;
import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The {@code patch} argument: a workspace file, an inline patch as a map or string, or a patch computed by
 * {@code capacityAdvice} or {@code dumpOnFailure}.
 */
public sealed interface PatchArgument {
    Parameter<Object> PARAMETER = Parameter.any("patch", "Pod template patch")
            .ifAbsent("no patch")
            .help(
                    "Additional changes to the pod template, as a file path or an inline patch."
                            + " Use the format of 'kubectl patch deployment --patch-file'. The patch can change only spec.template. Do not put secrets in the patch.");

    /**
     * Resolves the patch. Fails with a user-facing message if it cannot be read.
     *
     * @param clusters the clusters in the release's arguments
     */
    CompletableFuture<TemplatePatch> read(StepEnvironment host, List<String> clusters);

    /** A patch in a workspace file. */
    record File(String path) implements PatchArgument {
        @Override
        public CompletableFuture<TemplatePatch> read(StepEnvironment host, List<String> clusters) {
            return host.readFile(path).thenApply(text -> TemplatePatch.read(path, text));
        }
    }

    /** An inline patch. */
    record Inline(TemplatePatch patch) implements PatchArgument {
        @Override
        public CompletableFuture<TemplatePatch> read(StepEnvironment host, List<String> clusters) {
            return CompletableFuture.completedFuture(patch);
        }
    }

    /** A patch with the resource requests that {@code capacityAdvice} recommends. */
    record Advised(CapacityAdviceArgs args) implements PatchArgument {
        @Override
        public CompletableFuture<TemplatePatch> read(StepEnvironment host, List<String> clusters) {
            return AdvisedPatch.of(host, args, clusters);
        }
    }

    /** The hook of {@code dumpOnFailure}. It applies to the app of the release, whichever app its arguments name. */
    record Dump(DumpEdit edit) implements PatchArgument {
        @Override
        public CompletableFuture<TemplatePatch> read(StepEnvironment host, List<String> clusters) {
            if (!host.hasPlannedClusters()
                    && edit instanceof DumpEdit.Add add
                    && add.commands().check().isEmpty()) {
                host.log("the rehearsal assumes that the container has a liveness probe");
                return CompletableFuture.completedFuture(TemplatePatch.of(add.assumingProbe()));
            }
            return CompletableFuture.completedFuture(TemplatePatch.of(edit));
        }
    }

    /** Parses the argument. Returns empty if it is absent or invalid. */
    static Optional<PatchArgument> read(ArgumentReader reader) {
        if (!reader.has(PARAMETER)) {
            return Optional.empty();
        }
        if (reader.value(PARAMETER) instanceof Map<?, ?> map && map.get(AdvisedPatch.KEY) instanceof Map<?, ?> advice) {
            return advised(reader, CapacityAdviceArgs.from(arguments(advice)));
        }
        if (reader.value(PARAMETER) instanceof Map<?, ?> map
                && map.get(DumpOnFailureArgs.SPEC.name()) instanceof Map<?, ?> dump) {
            return Optional.of(new Dump(DumpOnFailureArgs.from(arguments(dump)).edit()));
        }
        String text = text(reader.value(PARAMETER)).strip();
        boolean inline = text.startsWith("{") || text.contains("\n") || text.contains(": ");
        if (!inline) {
            return Optional.of(new File(text));
        }
        try {
            return Optional.of(new Inline(TemplatePatch.read(PARAMETER.name(), text)));
        } catch (ManifestException e) {
            e.getMessage().lines().forEach(reader::problem);
            return Optional.empty();
        }
    }

    /**
     * Accepts a {@code capacityAdvice} patch only if it is for the app that is being released. The author of a
     * Jenkinsfile could write {@code patch: [capacityAdvice: …]} by hand and name another app there. That would bypass
     * the access rules of the Jenkins folder, which are checked only for the released app.
     */
    private static Optional<PatchArgument> advised(ArgumentReader reader, CapacityAdviceArgs advice) {
        // Read as plain strings, so that an invalid name is not reported twice.
        if (advice.app().isPresent()
                && advice.app().equals(reader.get(CommonParameters.APP.parsedBy(Argument::text)))
                && reader.get(CommonParameters.NAMESPACE.parsedBy(Argument::text))
                        .equals(Optional.of(advice.namespace()))) {
            return Optional.of(new Advised(advice));
        }
        reader.problem(
                PARAMETER,
                "the " + AdvisedPatch.KEY
                        + " patch must be for the app that is being released. Instead of writing this patch"
                        + " yourself, call the capacityAdvice step with 'apply' set to the app, such as 'shop/cart'");
        return Optional.empty();
    }

    private static Map<String, Object> arguments(Map<?, ?> map) {
        Map<String, Object> given = new LinkedHashMap<>();
        map.forEach((name, value) -> given.put(String.valueOf(name), value));
        return given;
    }

    private static String text(Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            return String.valueOf(value);
        }
        try {
            return Json.writeValueAsString(map);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the patch as JSON", e);
        }
    }
}
