package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.jenkins.plugins.greyrelease.kube.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A label selector of an object that selects pods.
 *
 * @param named the object's kind and name, such as {@code Service cart}
 */
record PodFinder(Role role, String named, LabelSelector selector) {

    /** The effect on the selected pods. */
    enum Role {
        /** A controller, which adopts every matching pod without an owner and may delete it. */
        OWNS,
        /** Counts the pod as part of the app: a Service, a disruption budget, or the selector that autoscalers use. */
        COUNTS,
        /** A NetworkPolicy that limits the traffic of the pod. */
        LIMITS,
        /** A NetworkPolicy that lets the pod reach others, or others reach the pod. */
        ADMITS
    }

    /** Whether an isolated pod must stop matching this selector. */
    boolean mustBeLeft() {
        return role == Role.OWNS || role == Role.COUNTS;
    }

    boolean matches(Map<String, String> labels) {
        return Selector.matches(selector, labels);
    }

    /** Returns the label keys that the selector requires. Removing any of them makes it stop matching. */
    List<String> requiredKeys() {
        List<String> keys = new ArrayList<>();
        if (selector.getMatchLabels() != null) {
            keys.addAll(selector.getMatchLabels().keySet());
        }
        if (selector.getMatchExpressions() != null) {
            selector.getMatchExpressions().stream()
                    .filter(each -> List.of("In", "Exists").contains(each.getOperator()))
                    .map(LabelSelectorRequirement::getKey)
                    .forEach(keys::add);
        }
        return keys;
    }
}
