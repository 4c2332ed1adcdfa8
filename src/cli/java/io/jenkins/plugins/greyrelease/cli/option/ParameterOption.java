package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;

/** Maps a step parameter to a command-line option: {@code maxSurge} becomes {@code --max-surge}. */
final class ParameterOption {
    /**
     * The parameters whose values are cluster names. {@link FleetOptions} handles the {@code clusters} parameter
     * separately.
     */
    private static final Set<String> CLUSTERS = Set.of("without", "from", "to");

    /** The placeholders that do not follow from a parameter's type. */
    private static final Map<String, String> LABELS = Map.ofEntries(
            Map.entry("apps", "[NAMESPACE/]APP"),
            Map.entry("asUser", "USER"),
            Map.entry("bad", "COUNTER"),
            Map.entry("clusterLabel", "LABEL"),
            Map.entry("config", "PATH"),
            Map.entry("container", "NAME"),
            Map.entry("deploy", "KEY=VALUE;..."),
            Map.entry("firstNodes", "KEY=VALUE"),
            Map.entry("from", "CLUSTER"),
            Map.entry("gitops", "refuse|handled|KEY=VALUE;..."),
            Map.entry("helm", "KEY=VALUE;..."),
            Map.entry("image", "NAME:TAG"),
            Map.entry("kustomize", "DIR"),
            Map.entry("label", "KEY"),
            Map.entry("manifest", "FILE"),
            Map.entry("mountPath", "DIR"),
            Map.entry("namespaceLabel", "LABEL"),
            Map.entry("patch", "FILE|YAML"),
            Map.entry("pod", "NAME|worst"),
            Map.entry("podLabel", "LABEL"),
            Map.entry("podSelector", "KEY=VALUE"),
            Map.entry("process", "TEXT"),
            Map.entry("reason", "TEXT"),
            Map.entry("report", "FILE"),
            Map.entry("requests", "COUNTER"),
            Map.entry("serviceLabel", "LABEL"),
            Map.entry("source", "NAME"),
            Map.entry("statusLabel", "LABEL"),
            Map.entry("to", "CLUSTER"),
            Map.entry("topologyKey", "LABEL"),
            Map.entry("traffic", "pods|KEY=VALUE;..."),
            Map.entry("without", "CLUSTER"));

    private ParameterOption() {}

    static String name(String parameter) {
        return "--" + parameter.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Creates the option with the parameter's help text. A boolean parameter becomes a flag. */
    static OptionSpec of(Parameter<?> parameter, StepSpec step) {
        OptionSpec.Builder option = OptionSpec.builder(name(parameter.name())).description(help(parameter, step));
        return switch (parameter.type()) {
            case BOOLEAN -> option.type(Boolean.class).arity("0").build();
            case INTEGER -> option.type(Integer.class).paramLabel("N").build();
            case PATHS ->
                option.type(List.class)
                        .auxiliaryTypes(String.class)
                        .paramLabel("PATH")
                        .build();
            case TEXTS ->
                option.type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(",")
                        .paramLabel(LABELS.getOrDefault(parameter.name(), "NAME"))
                        .completionCandidates(
                                CLUSTERS.contains(parameter.name()) ? new CompletionCandidates.Clusters() : null)
                        .build();
            default ->
                option.type(String.class)
                        .paramLabel(label(parameter))
                        .completionCandidates(parameter.choices().isEmpty() ? null : parameter.choices())
                        .build();
        };
    }

    private static String label(Parameter<?> parameter) {
        return switch (parameter.type()) {
            case BATCHES -> "SIZE[,SIZE...]";
            case AMOUNT -> "AMOUNT";
            case DURATION -> "TIME";
            default ->
                parameter.choices().isEmpty()
                        ? LABELS.getOrDefault(parameter.name(), "TEXT")
                        : String.join("|", parameter.choices());
        };
    }

    /** Replaces parameter names in the help text with option names, and escapes percent signs for picocli. */
    private static String help(Parameter<?> parameter, StepSpec step) {
        String help = parameter.help();
        for (String other : step.names()) {
            help = help.replace("'" + other + "'", name(other));
        }
        boolean showsDefault = !parameter.isRequired()
                && !parameter.defaultDescription().isEmpty()
                && parameter.type() != Type.BOOLEAN;
        return (showsDefault ? help + " Default: " + parameter.defaultDescription() + "." : help)
                .replace("In a form or on the command line, write", "Write")
                .replace("In a Jenkins form or on the command line, write", "Write")
                .replaceAll("\\b([Tt]h(?:e|is)) step\\b", "$1 command")
                .replace("%", "%%");
    }
}
