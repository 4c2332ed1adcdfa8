package io.jenkins.plugins.greyrelease.jenkins.form;

import io.jenkins.plugins.greyrelease.jenkins.config.StepTexts;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ArgumentKeys;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.TextSyntax;
import io.jenkins.plugins.greyrelease.step.release.ToolArgument;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The form of a step. */
public final class StepForm {
    private static final Set<String> BASIC_MEMBER_KEYS = Set.of("app", "image", "helm");

    private final StepSpec spec;
    private final Fields fields;

    public StepForm(StepSpec spec) {
        this.spec = spec;
        this.fields = new Fields(
                spec.parameters().stream().map(each -> control(spec, each)).toList(),
                control -> spec.isFirst(control.parameter()) || control instanceof Section,
                arguments -> arguments,
                arguments -> arguments);
    }

    private static Control control(StepSpec step, Parameter<?> parameter) {
        return switch (ReleaseRequest.isNew(step) ? parameter.name() : "") {
            case "traffic" -> TrafficControls.of(step, parameter);
            case "helm" -> HelmControls.of(step, parameter);
            case "stages" -> stages(step, parameter);
            default -> new Control(step, parameter);
        };
    }

    private static Control stages(StepSpec step, Parameter<?> stages) {
        Fields member = new Fields(
                ArgumentKeys.member().stream().map(StepForm::memberKey).toList(),
                control -> BASIC_MEMBER_KEYS.contains(control.getName()),
                keys -> keys,
                keys -> keys.isEmpty() ? null : ToolArgument.forPipeline(keys));
        Control members = new Rows(
                ArgumentKeys.STAGE,
                ArgumentKeys.MEMBERS,
                member,
                new Rows.Texts(Message.of("form.member", "Member"), Message.of("form.add-member", "Add member")),
                list -> list,
                list -> list);
        Fields stage = new Fields(
                List.of(members),
                any -> true,
                list -> list instanceof List ? Map.of(members.getName(), list) : null,
                parts -> parts.get(members.getName()));
        return new Rows(
                step,
                stages,
                stage,
                new Rows.Texts(Message.of("form.stage", "Stage"), Message.of("form.add-stage", "Add stage")),
                TextSyntax::stages,
                list -> list);
    }

    private static Control memberKey(String name) {
        StepSpec owner = ArgumentKeys.MEMBER.names().contains(name) ? ArgumentKeys.MEMBER : StepCatalog.CANARY_BATCH;
        return control(owner, owner.parameters().get(owner.names().indexOf(name)));
    }

    public Fields fields() {
        return fields;
    }

    /**
     * Returns the arguments of a submitted form.
     *
     * @param submitted returns the data of a control by name, or null if the form has no such control
     */
    public Map<String, Object> arguments(Function<String, ?> submitted) {
        return ToolArgument.forPipeline(fields.values(submitted));
    }

    /**
     * Returns the help of a control.
     *
     * @param path see {@link Control#getPath}. The name of a step's parameter is enough
     */
    public Optional<String> help(String path, Language language) {
        return find(path).map(control -> help(control, language));
    }

    private static String help(Control control, Language language) {
        StepTexts texts = new StepTexts(control.spec(), language);
        Parameter<?> parameter = control.parameter();
        return isKey(control) ? language.of(texts.message(parameter, "help", parameter.help())) : texts.help(parameter);
    }

    /**
     * Validates one field, and returns the lines of the error message. Skips values that contain variables, which are
     * resolved only at run time.
     *
     * @param path see {@link #help}
     * @param batches the text of the field with the batches; empty if unknown
     */
    public List<String> problems(String path, String text, String batches, Language language) {
        return find(path)
                .filter(control -> !text.contains("$"))
                .map(control -> isKey(control)
                        ? keyProblems(control, text, batches, language)
                        : parameterProblems(control, text, language))
                .orElse(List.of());
    }

    private static List<String> keyProblems(Control control, String text, String batches, Language language) {
        Object value = control.read(text);
        if (value == null) {
            return control.parameter().isRequired()
                    ? List.of(language.say("form.required", "This field is required."))
                    : List.of();
        }
        if (!KeyChecks.isValid(control, value)) {
            return List.of(invalid(control, language));
        }
        return KeyChecks.batchCount(control.parameter(), value, batches).map(language::of).stream()
                .toList();
    }

    /** The step's own messages exist only in English, so other languages show the translated help first. */
    private static List<String> parameterProblems(Control control, String text, Language language) {
        List<String> problems = FormValues.problems(control.spec(), control.getName(), text);
        return problems.isEmpty() || language == Language.ENGLISH
                ? problems
                : Stream.concat(Stream.of(invalid(control, language)), problems.stream())
                        .toList();
    }

    private static String invalid(Control control, Language language) {
        return language.say("form.invalid", "This value is not valid. {0}", help(control, language));
    }

    private static boolean isKey(Control control) {
        return ArgumentKeys.ALL.contains(control.spec());
    }

    private Optional<Control> find(String path) {
        String full = path.contains("/") ? path : spec.name() + "/" + path;
        return withDescendants(fields.controls())
                .filter(control -> control.getPath().equals(full))
                .findFirst();
    }

    private static Stream<Control> withDescendants(List<Control> controls) {
        return controls.stream()
                .flatMap(control -> Stream.concat(Stream.of(control), withDescendants(control.children())));
    }
}
