package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates one option for each parameter of a step, for a command that runs the step. */
public final class TaskOptions {
    private final Map<String, OptionSpec> options = new LinkedHashMap<>();

    /** @param excluded parameters to exclude, because the command accepts them in another way */
    public TaskOptions(StepSpec step, Set<String> excluded) {
        step.parameters().stream()
                .filter(parameter -> !excluded.contains(parameter.name()))
                .forEach(parameter -> options.put(parameter.name(), ParameterOption.of(parameter, step)));
    }

    public void addTo(CommandSpec command) {
        options.values().forEach(command::addOption);
    }

    /** Returns the specified values by parameter name. */
    public Map<String, Object> given() {
        Map<String, Object> given = new LinkedHashMap<>();
        options.forEach((name, option) -> {
            if (option.getValue() != null) {
                given.put(name, option.getValue());
            }
        });
        return given;
    }
}
