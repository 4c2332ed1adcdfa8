package io.jenkins.plugins.greyrelease.jenkins.form;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A repeatable set of fields, with one row for each item of a value. */
public final class Rows extends Control {
    private final Fields fields;
    private final Texts texts;
    private final UnaryOperator<Object> split;
    private final Function<List<Object>, Object> join;

    /** The heading of a row, and the label of the button that adds a row. */
    record Texts(Message heading, Message add) {}

    /**
     * @param split converts a Jenkinsfile value to a list of rows, or to anything else if that is not possible
     * @param join converts one or more rows back
     */
    Rows(
            StepSpec spec,
            Parameter<?> parameter,
            Fields fields,
            Texts texts,
            UnaryOperator<Object> split,
            Function<List<Object>, Object> join) {
        super(spec, parameter);
        this.fields = fields;
        this.texts = texts;
        this.split = split;
        this.join = join;
    }

    public Fields getFields() {
        return fields;
    }

    public String getHeading() {
        return Language.current().of(texts.heading());
    }

    public String getAdd() {
        return Language.current().of(texts.add());
    }

    /** Returns the number of rows that an empty form starts with. */
    public int getMinimum() {
        return parameter().isRequired() ? 1 : 0;
    }

    public List<?> items(@CheckForNull Object value) {
        return value != null && split.apply(value) instanceof List<?> list ? list : List.of();
    }

    @Override
    public String view(@CheckForNull Object value) {
        boolean canShow = value == null
                || split.apply(value) instanceof List<?> list && list.stream().allMatch(fields::canShow);
        return canShow ? "rows.jelly" : "fallback.jelly";
    }

    @Override
    List<Control> children() {
        return fields.controls();
    }

    /** Jenkins submits a single row as a map, and several rows as a list. Empty rows are dropped. */
    @Override
    @CheckForNull
    Object read(@CheckForNull Object submitted) {
        if (!(submitted instanceof Map || submitted instanceof List)) {
            return super.read(submitted);
        }
        List<Object> rows = (submitted instanceof List<?> list ? list : List.of(submitted))
                .stream()
                        .map(row -> row instanceof Map<?, ?> map ? fields.read(map::get) : (Object) row)
                        .filter(Objects::nonNull)
                        .toList();
        return rows.isEmpty() ? null : join.apply(rows);
    }
}
