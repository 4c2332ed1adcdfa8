package io.jenkins.plugins.greyrelease.jenkins.config;

import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A parameter of a step as a field of a form: of the step itself, of a build step, or of a job's defaults. */
public final class FormField {
    private static final Pattern FURTHER_CASE = Pattern.compile("[;；]");

    private final StepSpec spec;
    private final Parameter<?> parameter;

    private FormField(StepSpec spec, Parameter<?> parameter) {
        this.spec = spec;
        this.parameter = parameter;
    }

    /**
     * Some fields of a step, in its order.
     *
     * @param first whether those that most people set, or all others
     */
    public static List<FormField> of(StepSpec spec, boolean first) {
        return spec.parameters().stream()
                .filter(parameter -> spec.isFirst(parameter) == first)
                .map(parameter -> new FormField(spec, parameter))
                .toList();
    }

    /** One field of a step. */
    static FormField of(StepSpec spec, String name) {
        return spec.parameters().stream()
                .filter(parameter -> parameter.name().equals(name))
                .map(parameter -> new FormField(spec, parameter))
                .findFirst()
                .orElseThrow();
    }

    /** As a Jenkinsfile has it. */
    public String getName() {
        return parameter.name();
    }

    public String getLabel() {
        return new StepTexts(spec, Language.current()).label(parameter);
    }

    /** What counts if nothing is typed; or an example of what has to be typed. */
    public String getPlaceholder() {
        return placeholder(Language.current());
    }

    /** Of several cases the first: the box is narrow, and the help has all of them. */
    String placeholder(Language language) {
        if (parameter.otherwise().isEmpty()) {
            return parameter.type() == Type.BATCHES
                    ? language.say("page.example", "for example: {0}", "1, 50%, rest")
                    : "";
        }
        String[] cases = FURTHER_CASE.split(new StepTexts(spec, language).otherwise(parameter), 2);
        return cases.length > 1 ? cases[0] + " …" : cases[0];
    }

    /**
     * Whether the field is a check box. A check box cannot show "not given", so it only suits a default of false.
     *
     * @param value what the field has to show
     */
    public boolean isBox(String value) {
        return parameter.type() == Type.BOOLEAN && parameter.otherwise().equals("false") && isOffered(value);
    }

    /**
     * The entries of a drop-down list, the default first; empty for a text box. A job's configuration may have a value
     * that no entry has, such as a variable. A text box keeps that value when the form is saved.
     *
     * @param value what the field has to show
     */
    public List<String> choices(String value) {
        return choices(value, Language.current());
    }

    List<String> choices(String value, Language language) {
        if (!isOffered(value)) {
            return List.of();
        }
        return parameter.type() == Type.BOOLEAN
                ? Stream.of(placeholder(language), "true", "false").distinct().toList()
                : parameter.choices();
    }

    /** Whether the value needs a text area: a text box would drop its line breaks. */
    public boolean isMultiline(String value) {
        return value != null && value.contains("\n");
    }

    private boolean isOffered(String value) {
        List<String> offered = parameter.type() == Type.BOOLEAN ? List.of("true", "false") : parameter.choices();
        return value == null || value.isEmpty() || offered.contains(value);
    }

    /** Whether there are names to pick. */
    public boolean isPicked() {
        return FleetNames.FIELDS.contains(getPicker());
    }

    /** Which names these are. Other steps than a failover mean registries or versions by 'from' and 'to'. */
    public String getPicker() {
        boolean site =
                spec.equals(ClusterFailoverArgs.SPEC) && Set.of("from", "to").contains(parameter.name());
        return site ? "clusters" : parameter.name();
    }

    /** Whether a picker adds names instead of replacing the text. */
    public boolean isSeveral() {
        return parameter.type() == Type.TEXTS;
    }
}
