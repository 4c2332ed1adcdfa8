package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.image.checkout.Checkout;
import io.jenkins.plugins.greyrelease.pipeline.check.HiddenCalls;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import io.jenkins.plugins.greyrelease.pipeline.spi.Symbols;
import io.jenkins.plugins.greyrelease.pipeline.spi.UsageError;
import io.jenkins.plugins.greyrelease.pipeline.steps.CommonSteps;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Steps that do something in Jenkins alone. A real run never pretends them: it refuses them, or leaves them out. */
final class UnsupportedSteps {
    /** Those of Jenkins itself; the others are of plugins. */
    private static final List<String> STEPS = List.of(
            "bat",
            "powershell",
            "pwsh",
            "git",
            "withCredentials",
            "container",
            "podTemplate",
            "dockerNode",
            "tool",
            "lock",
            "milestone",
            "stash",
            "unstash",
            "deleteDir",
            "cleanWs",
            HiddenCalls.CONTAINER,
            HiddenCalls.CONDITION);

    private static final String CHECKOUT = "checkout";
    private static final String CREDENTIALS = "credentials";

    private static final String WHY =
            "only a Jenkins can do that, and it is not pretended here. Run the pipeline there,"
                    + " take the step out, or leave it out of this run: --skip ";

    private UnsupportedSteps() {}

    /**
     * The steps of a real run.
     *
     * @param all what a rehearsal knows
     * @param skipped names of steps that are left out; also such as only some plugin of Jenkins has
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException for a step that is not to be left out
     */
    static StepRegistry refuse(StepRegistry all, List<String> skipped) {
        Problems problems = new Problems();
        StepRegistry known = all.assumingNothing();
        for (String name :
                Stream.concat(STEPS.stream(), CommonSteps.outside().stream()).toList()) {
            StepHandler step = all.find(name).orElseThrow(() -> new IllegalStateException("no step " + name));
            known = known.with(new Refused(step.spec().refused(WHY + "'" + name + "'")));
        }
        known = known.with(
                new OwnFiles(all.find(CHECKOUT).orElseThrow().spec().refused(WHY + CHECKOUT)),
                new Refused(CallSpec.step(CREDENTIALS)
                        .anyParameters()
                        .refused("only a Jenkins has credentials; set the variable where grey runs, and take it out")));
        known = known.with(
                new OwnTools(all.find(HiddenCalls.TOOLS).orElseThrow().spec()));
        for (String name : skipped) {
            boolean runs = known.find(name)
                    .filter(step -> step.spec().refusal().isEmpty())
                    .isPresent();
            boolean ours =
                    StepCatalog.all().stream().anyMatch(step -> step.name().equals(name));
            if (runs || ours || name.equals(CREDENTIALS)) {
                problems.bad("--skip", name, "is not left out: what comes after it rests on it");
            } else {
                known = known.with(
                        new LeftOut(all.find(name).map(StepHandler::spec).orElseGet(() -> unknown(name))));
            }
        }
        problems.throwIfAny("steps");
        return known;
    }

    private static CallSpec unknown(String name) {
        return CallSpec.step(name)
                .soleOptional("value", CallSpec.Type.ANY)
                .anyParameters()
                .withOptionalBlock();
    }

    private static UsageError refusal(StepContext context, CallSpec spec) {
        return new UsageError(
                context.position(), spec.name() + ": " + spec.refusal().orElseThrow());
    }

    /** Found in the text before anything runs, mostly; where not, at its turn. */
    record Refused(CallSpec spec) implements StepHandler {
        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody body) {
            throw refusal(context, spec);
        }
    }

    /** That of a Declarative Pipeline, which nobody wrote, means the files that are there. */
    private record OwnFiles(CallSpec spec) implements StepHandler {
        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody body) {
            boolean own = args.get("scm") instanceof Map<?, ?> scm && "scm".equals(scm.get(Symbols.KIND));
            if (!own) {
                throw refusal(context, spec);
            }
            context.log("nothing is checked out: the files are those of "
                    + context.build().workspace().root() + " as they are");
            context.succeed(revision(Path.of(context.build().workspace().root())));
        }

        /** What Jenkins says of a checkout, as far as the folder tells it. */
        private static Map<String, String> revision(Path folder) {
            Checkout git = Checkout.of(folder);
            Map<String, String> known = new TreeMap<>(Map.of("GIT_COMMIT", git.revision(), "GIT_URL", git.source()));
            known.values().removeIf(String::isEmpty);
            return known;
        }
    }

    /** The section {@code tools} of a Declarative Pipeline. */
    private record OwnTools(CallSpec spec) implements StepHandler {

        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody body) {
            context.log("no tools are installed: those of this machine are used for " + args);
            context.run(body, context.scope(), "", end -> end.failure()
                    .ifPresentOrElse(context::fail, () -> context.succeed(end.value())));
        }
    }

    /** Does nothing; a block runs without what the step puts around it. */
    private record LeftOut(CallSpec spec) implements StepHandler {
        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody body) {
            context.log(spec.name() + ": left out");
            if (body == null) {
                context.succeed(null);
                return;
            }
            context.run(body, context.scope(), "", end -> end.failure()
                    .ifPresentOrElse(context::fail, () -> context.succeed(end.value())));
        }
    }
}
