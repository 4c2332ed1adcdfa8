package io.jenkins.plugins.greyrelease.pipeline.groovy;

import groovy.lang.GroovyClassLoader;
import io.jenkins.plugins.greyrelease.pipeline.spi.Interruption;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;

/** What scripts see as the classes of our exceptions: {@code e.class.simpleName} is as in Jenkins. Thread-safe. */
public final class JenkinsExceptions {

    private JenkinsExceptions() {}

    /** The class that Jenkins has for such a failure; that of the failure itself where it is Java's or Groovy's. */
    public static Class<?> classOf(Throwable failure) {
        if (failure instanceof StepFailure) {
            return Stand.ABORT;
        }
        return failure instanceof Interruption ? Stand.INTERRUPTION : failure.getClass();
    }

    /** Made when first asked for: most scripts never ask. */
    private static final class Stand {
        private static final GroovyClassLoader LOADER = new GroovyClassLoader(JenkinsExceptions.class.getClassLoader());
        private static final Class<?> ABORT = named(StepFailure.JENKINS);
        private static final Class<?> INTERRUPTION = named(Interruption.JENKINS);

        private static Class<?> named(String name) {
            int dot = name.lastIndexOf('.');
            return LOADER.parseClass("package " + name.substring(0, dot) + "; class " + name.substring(dot + 1)
                    + " extends IOException { }");
        }
    }
}
