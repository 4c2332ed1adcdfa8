package io.jenkins.plugins.greyrelease.jenkins.form;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The controls that edit the keys of one map. */
public final class Fields {
    private final List<Control> controls;
    private final Predicate<Control> isBasic;
    private final UnaryOperator<Object> split;
    private final Function<Map<String, Object>, Object> join;

    /**
     * @param isBasic selects the controls that are displayed outside the advanced section
     * @param split converts a Jenkinsfile value to a map by control name, or to anything else if that is not possible
     * @param join converts the values of the controls back, or returns null to omit the value
     */
    Fields(
            List<Control> controls,
            Predicate<Control> isBasic,
            UnaryOperator<Object> split,
            Function<Map<String, Object>, Object> join) {
        this.controls = List.copyOf(controls);
        this.isBasic = isBasic;
        this.split = split;
        this.join = join;
    }

    /** Returns a single field for each key of the map, without an advanced section. */
    static Fields of(StepSpec map, UnaryOperator<Object> split, Function<Map<String, Object>, Object> join) {
        return new Fields(
                map.parameters().stream().map(key -> new Control(map, key)).toList(), any -> true, split, join);
    }

    List<Control> controls() {
        return controls;
    }

    public List<Control> getBasic() {
        return controls.stream().filter(isBasic).toList();
    }

    public List<Control> getAdvanced() {
        return controls.stream().filter(isBasic.negate()).toList();
    }

    /** Whether each part of the value has a control. */
    boolean canShow(@CheckForNull Object value) {
        return value != null
                && split.apply(value) instanceof Map<?, ?> map
                && controls.stream().map(Control::getName).toList().containsAll(map.keySet());
    }

    /** Returns the part of a value that a control shows, or null if that part is missing. */
    public @CheckForNull Object part(@CheckForNull Object value, Control control) {
        return value != null && split.apply(value) instanceof Map<?, ?> map ? map.get(control.getName()) : null;
    }

    /**
     * Converts submitted form data to a Jenkinsfile value. Returns null if the value is omitted.
     *
     * @param submitted returns the data of a control by name
     */
    @CheckForNull
    Object read(Function<String, ?> submitted) {
        return join.apply(values(submitted));
    }

    /** Returns the values of the controls that are not empty, by name. */
    Map<String, Object> values(Function<String, ?> submitted) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Control control : controls) {
            Object value = control.read(submitted.apply(control.getName()));
            if (value != null) {
                values.put(control.getName(), value);
            }
        }
        return values;
    }
}
