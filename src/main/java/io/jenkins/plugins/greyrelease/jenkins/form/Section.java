package io.jenkins.plugins.greyrelease.jenkins.form;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.List;
import java.util.Map;

/** A check box that reveals the fields of an optional map. */
public final class Section extends Control {
    private final Fields fields;
    private final Message hint;

    /** @param hint the text above the fields */
    Section(StepSpec spec, Parameter<?> parameter, Fields fields, Message hint) {
        super(spec, parameter);
        this.fields = fields;
        this.hint = hint;
    }

    public Fields getFields() {
        return fields;
    }

    public String getHint() {
        return Language.current().of(hint);
    }

    @Override
    public String view(@CheckForNull Object value) {
        return value == null || fields.canShow(value) ? "section.jelly" : "fallback.jelly";
    }

    @Override
    List<Control> children() {
        return fields.controls();
    }

    @Override
    @CheckForNull
    Object read(@CheckForNull Object submitted) {
        return submitted instanceof Map<?, ?> map ? fields.read(map::get) : super.read(submitted);
    }
}
