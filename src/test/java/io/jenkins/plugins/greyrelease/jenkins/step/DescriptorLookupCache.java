package io.jenkins.plugins.greyrelease.jenkins.step;

import org.jenkinsci.plugins.workflow.steps.StepDescriptor;

/**
 * Has the same name as the class through which Declarative Pipeline looks up steps, because descriptors recognize that
 * caller.
 */
final class DescriptorLookupCache {
    private DescriptorLookupCache() {}

    static boolean finds(StepDescriptor descriptor, String name) {
        return descriptor.getFunctionName().equals(name);
    }
}
