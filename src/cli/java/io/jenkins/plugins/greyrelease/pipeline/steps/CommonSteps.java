package io.jenkins.plugins.greyrelease.pipeline.steps;

import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import java.util.List;
import java.util.stream.Stream;

/** The steps of a Jenkins with the usual plugins, as far as they can be rehearsed. */
public final class CommonSteps {

    private CommonSteps() {}

    /** The names of other plugins' steps that only Jenkins can execute. */
    public static List<String> externalStepNames() {
        return Stream.concat(OutsideSteps.all().stream(), Wrappers.all().stream())
                .map(StepHandler::name)
                .filter(name -> !Wrappers.LOG_FORMATTERS.contains(name))
                .toList();
    }

    /**
     * Returns all steps, with a fallback that assumes any step of another plugin.
     *
     * @param gate answers {@code input}
     */
    public static StepRegistry registry(InputGate gate) {
        StepHandler[] all = Stream.of(
                        FlowSteps.all(),
                        TimeSteps.all(),
                        CommandSteps.all(),
                        BuildSteps.all(),
                        ResultSteps.all(),
                        FileSteps.all(),
                        AgentSteps.all(),
                        Wrappers.all(),
                        OutsideSteps.all(),
                        DataSteps.all(),
                        SecretSteps.all(),
                        DeclarativeSteps.all(),
                        List.<StepHandler>of(new ParallelStep(), new InputStep(gate), new LockStep()))
                .flatMap(List::stream)
                .toArray(StepHandler[]::new);
        return StepRegistry.empty().with(all).assuming(AssumedStep::unknown);
    }
}
