package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;

/**
 * Identifies the agent pods of the Jenkins Kubernetes plugin. No controller recreates them, and an eviction would abort
 * a running build, so a drain waits until they terminate.
 */
final class JenkinsAgents {
    /** The label prefix that all versions of that plugin use. */
    private static final String LABELS = "jenkins/";

    private static final String NAMED = "/agents of Jenkins";

    private JenkinsAgents() {}

    static boolean is(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels != null
                && labels.keySet().stream().anyMatch(each -> each.startsWith(LABELS))
                && DrainedPods.controller(pod).isEmpty();
    }

    /** All agents in a namespace count as one app, so that they share one log line. */
    static String app(Pod pod) {
        return pod.getMetadata().getNamespace() + NAMED;
    }

    static boolean are(String app) {
        return app.endsWith(NAMED);
    }

    /** Returns the pod's name, with its build URL if known. */
    static String named(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String build = annotations == null ? null : annotations.get("buildUrl");
        return DrainedPods.name(pod) + (build == null ? "" : " (" + build + ")");
    }
}
