package io.jenkins.plugins.greyrelease.pipeline.steps;

import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import java.util.List;
import java.util.stream.Stream;

/** The steps that every Jenkins with the usual plugins has, as far as they can be rehearsed. */
public final class CommonSteps {

    private CommonSteps() {}

    /** Names of those of other plugins: only a Jenkins can carry them out. */
    public static List<String> outside() {
        return Stream.concat(OutsideSteps.all().stream(), Wrappers.all().stream())
                .map(StepHandler::name)
                .filter(name -> !Wrappers.OF_THE_LOG.contains(name))
                .toList();
    }

    /**
     * All of them, and something that stands for every step of another plugin.
     *
     * @param gate who answers {@code input}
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
