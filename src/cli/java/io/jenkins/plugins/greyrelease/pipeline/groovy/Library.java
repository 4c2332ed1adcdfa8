package io.jenkins.plugins.greyrelease.pipeline.groovy;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** {@code @Library('name') _} in a Jenkinsfile. */
@Retention(RetentionPolicy.SOURCE)
public @interface Library {

    /** The names of shared libraries, each with an optional {@code @version}. */
    String[] value();

    /** Accepted for compatibility with Jenkins, and ignored. */
    boolean changelog() default true;
}
