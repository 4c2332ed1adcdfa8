package io.jenkins.plugins.greyrelease.jenkins.form;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.jenkins.config.FormField;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.List;

/**
 * The part of a form that edits one parameter of a step, or one key of a map. This class is a single field. Its
 * subclasses consist of several fields, and fall back to the single field if those cannot express the value.
 */
public class Control {
    private final StepSpec spec;
    private final Parameter<?> parameter;

    /** @param spec the step or the map that declares the parameter */
    Control(StepSpec spec, Parameter<?> parameter) {
        this.spec = spec;
        this.parameter = parameter;
    }

    final StepSpec spec() {
        return spec;
    }

    final Parameter<?> parameter() {
        return parameter;
    }

    public final String getName() {
        return parameter.name();
    }

    public final FormField getField() {
        return FormField.of(spec, getName());
    }

    /** Identifies the control in the URLs of its help and its validation. */
    public final String getPath() {
        return spec.name() + "/" + getName();
    }

    /** Formats a value for the single field. */
    public final String text(@CheckForNull Object value) {
        return FormValues.format(spec, getName(), value);
    }

    /** Returns the Jelly view that can show the value. */
    public String view(@CheckForNull Object value) {
        return "single.jelly";
    }

    /** Returns the controls directly inside this control. */
    List<Control> children() {
        return List.of();
    }

    /** Converts submitted form data to a Jenkinsfile value. Returns null if the value is omitted. */
    @CheckForNull
    Object read(@CheckForNull Object submitted) {
        return FormValues.argument(spec, getName(), submitted);
    }
}
