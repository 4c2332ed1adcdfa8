package io.jenkins.plugins.greyrelease.jenkins.config;

import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import io.jenkins.plugins.greyrelease.step.release.ArgumentKeys;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Presents a step parameter as a form field. Used by the forms of Pipeline steps, build steps and job defaults. */
public final class FormField {
    private static final Pattern CASE_SEPARATOR = Pattern.compile("[;；]");

    private final StepSpec spec;
    private final Parameter<?> parameter;

    private FormField(StepSpec spec, Parameter<?> parameter) {
        this.spec = spec;
        this.parameter = parameter;
    }

    /** Returns the field of the parameter with this name. */
    public static FormField of(StepSpec spec, String name) {
        return spec.parameters().stream()
                .filter(parameter -> parameter.name().equals(name))
                .map(parameter -> new FormField(spec, parameter))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the parameter's name in a Jenkinsfile. */
    public String getName() {
        return parameter.name();
    }

    public String getLabel() {
        return new StepTexts(spec, Language.current()).label(parameter);
    }

    /** Returns the default value, or an example if the field has no default. */
    public String getPlaceholder() {
        return placeholder(Language.current());
    }

    /**
     * Returns the placeholder text. Some parameters have different defaults in different situations, and the
     * description of the default separates them with semicolons. The text box is narrow, so it shows only the first
     * default. The field's help shows all of them.
     */
    String placeholder(Language language) {
        if (parameter.defaultDescription().isEmpty()) {
            String example = parameter.type() == Type.BATCHES ? "1, 50%, rest" : ArgumentKeys.example(parameter);
            return example.isEmpty() ? "" : language.say("page.example", "for example: {0}", example);
        }
        String[] cases = CASE_SEPARATOR.split(new StepTexts(spec, language).defaultText(parameter), 2);
        return cases.length > 1 ? cases[0] + " …" : cases[0];
    }

    /**
     * Whether the field is shown as a check box. A check box cannot show "not set", so only parameters that default to
     * false get a check box.
     *
     * @param value the value to display
     */
    public boolean isBox(String value) {
        return parameter.type() == Type.BOOLEAN
                && parameter.defaultDescription().equals("false")
                && isOffered(value);
    }

    /**
     * Returns the entries of the field's drop-down list, with the default first. Returns an empty list if the field
     * must be a text box. That is the case if the current value is not one of the choices, for example because it is a
     * variable. A drop-down list would lose that value when the form is saved.
     *
     * @param value the value to display
     */
    public List<String> choices(String value) {
        return choices(value, Language.current());
    }

    List<String> choices(String value, Language language) {
        if (!isOffered(value)) {
            return List.of();
        }
        // The first entry is saved as "not set". If the default depends on the app, no value can stand for it.
        if (ReleaseRequest.isNew(spec)
                && !spec.equals(CanaryBatchArgs.BLUE_GREEN)
                && Set.of("onFailure", "onAbort").contains(parameter.name())) {
            String unset =
                    language.say("page.default-reaction", "default (pause for a StatefulSet, otherwise rollback)");
            return Stream.concat(Stream.of(unset), parameter.choices().stream()).toList();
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

    /** Whether the field has a name picker. */
    public boolean isPicked() {
        return FleetNames.FIELDS.contains(getPicker());
    }

    /**
     * Returns the kind of names that the picker offers. 'from' and 'to' are clusters only in a failover; in other steps
     * they are registries or versions.
     */
    public String getPicker() {
        boolean isCluster =
                spec.equals(ClusterFailoverArgs.SPEC) && Set.of("from", "to").contains(parameter.name());
        return isCluster ? "clusters" : parameter.name();
    }

    /** Whether the name picker appends the chosen name to the field, instead of replacing the field's text. */
    public boolean isSeveral() {
        return parameter.type() == Type.TEXTS;
    }
}
