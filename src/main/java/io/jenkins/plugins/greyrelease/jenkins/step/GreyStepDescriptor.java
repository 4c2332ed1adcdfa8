package io.jenkins.plugins.greyrelease.jenkins.step;

import static j2html.TagCreator.div;

import hudson.model.Item;
import hudson.model.Run;
import hudson.model.TaskListener;
import hudson.util.FormValidation;
import io.jenkins.plugins.greyrelease.deploy.ToolParameters;
import io.jenkins.plugins.greyrelease.jenkins.config.StepTexts;
import io.jenkins.plugins.greyrelease.jenkins.form.Fields;
import io.jenkins.plugins.greyrelease.jenkins.form.StepForm;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.sf.json.JSONObject;
import org.jenkinsci.plugins.structs.describable.CustomDescribableModel;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepDescriptor;
import org.kohsuke.stapler.AncestorInPath;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.StaplerResponse2;
import org.kohsuke.stapler.verb.POST;

/**
 * Base class of this plugin's step descriptors. It provides the step's names, its form, and the validation of form
 * fields.
 */
public abstract class GreyStepDescriptor extends StepDescriptor implements CustomDescribableModel {
    /** The key that Jenkins uses for a single unnamed argument. */
    private static final String UNNAMED = "<anonymous>";

    private final StepSpec spec = GreyStep.specOf(getClass().getEnclosingClass());
    private final StepForm form = new StepForm(spec);

    /**
     * Passes the names of unknown arguments to the step, so that the step can reject them when it starts. Jenkins
     * itself would only log a warning about them. An instance of this record takes the place of one known argument, and
     * wraps that argument's value.
     *
     * @param names the unknown names; never empty
     * @param value the value of the known argument; null if that argument was omitted
     */
    record Unknown(List<String> names, Object value) {}

    /**
     * Returns the step's name, with a workaround for the Declarative Pipeline validator. The validator accepts an
     * unnamed argument only if the parameter is required. The validator therefore cannot accept both
     * {@code metricGate('errors')} and {@code metricGate(measure: '1m')}. If the step's unnamed argument is optional,
     * this method returns a different name to the validator. The validator then does not know the step, and skips calls
     * to it. The step validates its arguments when it starts, as in a scripted Pipeline.
     */
    @Override
    public final String getFunctionName() {
        boolean hidden = spec.hasOptionalSole() && caller().getClassName().endsWith(".DescriptorLookupCache");
        return hidden ? getClass().getName() : spec.name();
    }

    @Override
    public final String getDisplayName() {
        String title = new StepTexts(spec, Language.current()).title();
        return Character.toUpperCase(title.charAt(0)) + title.substring(1);
    }

    /**
     * Makes the step's block optional, which Jenkins does not support directly. Jenkins' {@code DSL} class first calls
     * this method from {@code parseArgs}, to find out whether a block is allowed. If the step has no block, {@code DSL}
     * calls this method again from {@code invokeStep}, to find out whether a block is required. The second call always
     * returns false, so that the step itself can report a missing block without a stack trace. If a later Jenkins
     * version behaves differently, a step without a block fails before it changes anything.
     */
    @Override
    public final boolean takesImplicitBlockArgument() {
        if (!spec.takesBlock()) {
            return false;
        }
        StackWalker.StackFrame caller = caller();
        // If this method returns true, the snippet generator adds a block to every call, even where the step would
        // reject the block.
        return caller.getClassName().endsWith(".Snippetizer")
                ? spec.needsBlock()
                : !caller.getMethodName().equals("invokeStep");
    }

    /** Returns the stack frame two levels up. If A calls B, and B calls this helper, the result is the frame of A. */
    private static StackWalker.StackFrame caller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.skip(2).findFirst())
                .orElseThrow();
    }

    @Override
    public final Set<? extends Class<?>> getRequiredContext() {
        return Set.of(Run.class, TaskListener.class, FlowNode.class);
    }

    /**
     * Returns the label that distinguishes this call in lists of steps. For example, the label is an approval's
     * question or a gate's metric.
     */
    @Override
    public final String argumentsToString(Map<String, Object> arguments) {
        if (arguments.keySet().stream().anyMatch(name -> ToolParameters.isConfidential(name, arguments.get(name)))) {
            // Jenkins would use a step's only argument as the label.
            return null;
        }
        return spec.sole().map(arguments::get).orElse(null) instanceof String label
                ? label
                : super.argumentsToString(arguments);
    }

    /** Returns the controls of the step's form. */
    public final Fields fields() {
        return form.fields();
    }

    /**
     * Serves the help for the step or for one field. The help is localized, and refers to parameters by their form
     * labels. The static help files, which other plugins read, are in English and use parameter names instead.
     */
    @Override
    public final void doHelp(StaplerRequest2 request, StaplerResponse2 response) throws IOException, ServletException {
        String name = request.getRestOfPath().replaceFirst("^/", "");
        StepTexts texts = new StepTexts(spec, Language.current());
        Optional<Parameter<?>> parameter = spec.parameters().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
        String english = name.isEmpty()
                ? spec.help()
                : parameter.map(Parameter::helpWithDefault).orElse("");
        String shown = name.isEmpty()
                ? texts.help()
                : form.help(name, Language.current()).orElse("");
        if (shown.equals(english)) {
            super.doHelp(request, response);
            return;
        }
        response.setContentType("text/html;charset=UTF-8");
        response.getWriter().println(div(shown).render());
    }

    @Override
    public final Map<String, Object> customInstantiate(Map<String, Object> arguments) {
        List<String> unknown = arguments.keySet().stream()
                .filter(name -> !name.equals(UNNAMED) && !spec.names().contains(name))
                .toList();
        if (unknown.isEmpty()) {
            return arguments;
        }
        Map<String, Object> known = new LinkedHashMap<>(arguments);
        unknown.forEach(known::remove);
        String carrier = spec.names().get(0);
        known.put(carrier, new Unknown(unknown, known.get(carrier)));
        return known;
    }

    /** Converts the form input to the values that a Jenkinsfile would have. */
    @Override
    public final Step newInstance(StaplerRequest2 req, JSONObject formData) throws FormException {
        return step(form.arguments(formData::opt));
    }

    /**
     * Creates a step with these arguments. The step class has one constructor. That constructor takes the step's
     * unnamed parameter if the step has such a parameter, and no arguments otherwise.
     */
    final GreyStep step(Map<String, Object> arguments) {
        Constructor<?> constructor = getClass().getEnclosingClass().getConstructors()[0];
        try {
            GreyStep step = (GreyStep) constructor.newInstance(
                    spec.sole().stream().map(arguments::get).toArray());
            arguments.forEach(step::set);
            return step;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create the step " + spec.name(), e);
        }
    }

    /** Validates one form field. The remaining part of the request path identifies the field. */
    @POST
    public final FormValidation doCheckArgument(
            StaplerRequest2 request,
            @AncestorInPath Item item,
            @QueryParameter String value,
            @QueryParameter String batches) {
        if (item != null && !item.hasPermission(Item.EXTENDED_READ)) {
            return FormValidation.ok();
        }
        String name = request.getRestOfPath().replaceFirst("^/", "");
        List<String> problems =
                form.problems(name, Objects.toString(value, ""), Objects.toString(batches, ""), Language.current());
        return problems.isEmpty() ? FormValidation.ok() : FormValidation.error(String.join("\n", problems));
    }
}
