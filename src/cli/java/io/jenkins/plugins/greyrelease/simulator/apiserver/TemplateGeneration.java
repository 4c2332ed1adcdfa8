package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** Maintains the annotation in which the API server counts the changes to a DaemonSet's pod template. */
public final class TemplateGeneration {
    public static final String ANNOTATION = "deprecated.daemonset.template.generation";

    private TemplateGeneration() {}

    /**
     * Sets the annotation on a draft, if the draft is a DaemonSet. A client can choose the value only on creation.
     *
     * @param stored the previous version, or null for a new object
     */
    static void assign(HasMetadata stored, HasMetadata draft) {
        if (!(draft instanceof DaemonSet set) || set.getSpec() == null) {
            return;
        }
        long generation = of(stored == null ? draft : stored);
        if (stored instanceof DaemonSet before
                && !before.getSpec().getTemplate().equals(set.getSpec().getTemplate())) {
            generation++;
        }
        Map<String, String> annotations =
                new LinkedHashMap<>(draft.getMetadata().getAnnotations());
        annotations.put(ANNOTATION, Long.toString(generation));
        draft.getMetadata().setAnnotations(annotations);
    }

    private static long of(HasMetadata set) {
        String text = set.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "");
        return text.matches("[0-9]{1,18}") ? Math.max(1, Long.parseLong(text)) : 1;
    }
}
