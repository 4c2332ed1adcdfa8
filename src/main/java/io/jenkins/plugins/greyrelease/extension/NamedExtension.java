package io.jenkins.plugins.greyrelease.extension;

/**
 * An implementation that users select by name. Any interface that extends this interface is an extension point.
 *
 * <p>An implementation is a public class with a public no-argument constructor. For Jenkins, annotate it with
 * {@code hudson.Extension}. For the {@code grey} command, list it in {@code META-INF/services/}<i>name of the
 * interface</i>. A class can do both, because Java ignores annotations that are missing from the class path. One
 * instance is shared by all threads.
 */
public interface NamedExtension {
    /**
     * The name used in a Jenkinsfile or {@code fleet.yaml}. It must be unique among the implementations of the
     * interface.
     */
    String name();
}
