package io.jenkins.plugins.greyrelease.pipeline;

import edu.umd.cs.findbugs.annotations.SuppressFBWarnings;
import io.jenkins.plugins.greyrelease.pipeline.check.StepTypos;
import io.jenkins.plugins.greyrelease.pipeline.spi.AssumedValue;
import io.jenkins.plugins.greyrelease.pipeline.spi.Assumption;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepAnswer;
import io.jenkins.plugins.greyrelease.runtime.ProcessNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Names that no script declares: variables that the job, Jenkins' own configuration or an agent sets, and global
 * objects of plugins and shared libraries. Those that a script declares somewhere else are missing here as they are in
 * Jenkins.
 */
final class AssumedNames {
    private static final String BRANCH = "BRANCH_NAME";
    private static final String MAIN = "main";

    private final PipelineEngine engine;
    private final Set<String> declared = new TreeSet<>();
    private final Set<String> described = new TreeSet<>();
    private final Map<String, Object> values = new TreeMap<>();

    AssumedNames(PipelineEngine engine) {
        this.engine = engine;
    }

    /** Scripts have something of their own by these names. */
    void declare(Set<String> names) {
        declared.addAll(names);
    }

    /** A value for such a name, unless a step is called so; the first time, the run's listener is told. */
    Optional<Object> value(String name) {
        boolean step = engine.steps().find(name).isPresent();
        return declared.contains(name) || step || meant(name).isPresent()
                ? Optional.empty()
                : Optional.of(values.computeIfAbsent(name, this::assume));
    }

    /** The known name that somebody nearly wrote; {@code TAG} and {@code tag} are two names. */
    Optional<String> meant(String name) {
        List<String> known = new ArrayList<>(engine.env().keySet());
        known.addAll(declared);
        known.removeIf(other -> isUpper(other) != isUpper(name));
        return ProcessNames.misspelled(name, known);
    }

    /** Whether that is no step of another plugin, but nearly the name of a known one or of a method. */
    boolean isMisspelledStep(String name) {
        List<String> known = new ArrayList<>(engine.steps().names());
        known.addAll(declared);
        // ${x} without quotes calls $
        return name.equals("$") || StepTypos.meant(name, known).isPresent();
    }

    private static boolean isUpper(String name) {
        return name.equals(name.toUpperCase(Locale.ROOT));
    }

    /**
     * The value of a variable or parameter that nobody has set: none, as in Jenkins, unless the pipeline fails for
     * that.
     *
     * @param object {@code env} or {@code params}
     */
    Object unset(String object, String name) {
        if (!engine.steps().assumes() || meant(name).isPresent()) {
            return null;
        }
        Assumption set = new Assumption("", "variable", object + "." + name, engine.top(), StepAnswer.ASSUMED);
        if (!engine.unset(set)) {
            return null;
        }
        Assumption value = new Assumption("", "value of variable", set.text(), engine.top(), StepAnswer.ASSUMED);
        return engine.assumedAnswers().from(value, name);
    }

    /** A call describes something of another plugin, such as a parameter or a trigger; each kind is told once. */
    void describe(String kind) {
        if (described.add(kind)) {
            engine.assumed("description", kind, "assumed: " + kind + " is known to a plugin of Jenkins");
        }
    }

    /** An object whose methods are steps that nobody knows. */
    Object object(String name) {
        return new Global(engine, name);
    }

    private Object assume(String name) {
        if (name.equals(BRANCH)) {
            // such a pipeline is for a job of many branches; its conditions then see the same one
            engine.build().variables().put(name, MAIN);
            String words = "assumed: BRANCH_NAME is '" + MAIN + "'; 'environment' in rehearsal.yaml says otherwise";
            return engine.assumedAnswers().from(engine.assumed("variable", name, words), MAIN);
        }
        Assumption origin = engine.assumed(
                "variable",
                name,
                "assumed: " + name + " is set by the job or by Jenkins; 'environment' in rehearsal.yaml says to what");
        engine.build().assumedText(name);
        return engine.assumedAnswers().from(origin, new Global(engine, name));
    }

    /** As a variable it is text; what is called on it may be a step of a plugin or a library. */
    @SuppressFBWarnings(value = "EQ_DOESNT_OVERRIDE_EQUALS", justification = "The superclass compares the same name")
    private static final class Global extends AssumedValue {
        private final PipelineEngine engine;
        private final String name;

        Global(PipelineEngine engine, String name) {
            super(name);
            this.engine = engine;
            this.name = name;
        }

        @Override
        public Object getProperty(String property) {
            return property.equals("class") || property.equals("metaClass")
                    ? super.getProperty(property)
                    : new Global(engine, name + "." + property);
        }

        @Override
        public Object invokeMethod(String method, Object arguments) {
            return hasAsText(method, arguments)
                    ? super.invokeMethod(method, arguments)
                    : PipelineScript.call(engine, name + "." + method, (Object[]) arguments);
        }
    }
}
