package io.jenkins.plugins.greyrelease.jenkins.stage;

import hudson.Extension;
import hudson.model.Run;
import java.util.Collection;
import java.util.List;
import org.jenkinsci.plugins.workflow.cps.CpsScript;
import org.jenkinsci.plugins.workflow.cps.DSL;
import org.jenkinsci.plugins.workflow.cps.GlobalVariable;
import org.jenkinsci.plugins.workflow.cps.GlobalVariableSet;
import org.jenkinsci.plugins.workflow.cps.GroovySourceFileAllowlist;
import org.jenkinsci.plugins.workflow.steps.StepDescriptor;

/**
 * Routes calls of the release steps to {@code ReleaseScript.groovy}. Jenkins prefers a global variable to a step of the
 * same name. The negative ordinal lets a shared library's variable take precedence over these variables.
 */
@Extension(optional = true, ordinal = -1000)
public final class ReleaseVariables extends GlobalVariableSet {
    private static final String DISABLED = "io.jenkins.plugins.greyrelease.disableStages";
    private static final String SCRIPT = "ReleaseScript";
    private static final int MAX_LOOKUP_DEPTH = 12;

    private final List<GlobalVariable> variables =
            List.of(new Variable("canaryBatch"), new Variable("blueGreen"), new Variable("releaseGroup"));

    @Override
    public Collection<GlobalVariable> forRun(Run<?, ?> run) {
        boolean isUsable =
                !Boolean.getBoolean(DISABLED) && isMethodCall() && StepDescriptor.byFunctionName("stage") != null;
        return isUsable ? variables : List.of();
    }

    /**
     * Whether Jenkins is resolving a method call. Jenkins also prefers global variables when it resolves a property, so
     * a variable named {@code blueGreen} would otherwise hide a build parameter of that name.
     */
    private static boolean isMethodCall() {
        return StackWalker.getInstance().walk(frames -> frames.limit(MAX_LOOKUP_DEPTH)
                .filter(frame -> frame.getClassName().equals(CpsScript.class.getName()))
                .findFirst()
                .filter(frame -> frame.getMethodName().equals("invokeMethod"))
                .isPresent());
    }

    private static final class Variable extends GlobalVariable {
        private final String step;

        Variable(String step) {
            this.step = step;
        }

        @Override
        public String getName() {
            return step;
        }

        @Override
        public Object getValue(CpsScript script) throws ReflectiveOperationException {
            // The cast matters: a pipeline can replace this variable, and the script runs outside the sandbox.
            DSL steps = (DSL) script.getBinding().getVariable("steps");
            return script.getClass()
                    .getClassLoader()
                    .loadClass(ReleaseVariables.class.getPackageName() + "." + SCRIPT)
                    .getConstructor(DSL.class, String.class)
                    .newInstance(steps, step);
        }
    }

    /** Allows pipelines to load the script. */
    @Extension(optional = true)
    public static final class Allowlist extends GroovySourceFileAllowlist {
        private final String script = String.valueOf(Allowlist.class.getResource(SCRIPT + ".groovy"));

        @Override
        public boolean isAllowed(String url) {
            return script.equals(url);
        }
    }
}
