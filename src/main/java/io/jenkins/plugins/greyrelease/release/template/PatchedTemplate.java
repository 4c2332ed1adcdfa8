package io.jenkins.plugins.greyrelease.release.template;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.KubernetesFeature;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.SpreadPatch;
import io.jenkins.plugins.greyrelease.manifest.TemplateEdit;
import io.jenkins.plugins.greyrelease.manifest.TemplatePatch;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Applies a patch to the pod template of a Deployment. The patch is allowed to change anything except the fields that a
 * release depends on.
 */
final class PatchedTemplate {
    private PatchedTemplate() {}

    /**
     * Returns the patched pod template.
     *
     * @param problems receives an error for each forbidden change
     * @return empty if problems were added
     */
    static Optional<PodTemplateSpec> of(
            TemplatePatch patch, HasMetadata stable, KubernetesVersion version, Problems problems) {
        PodTemplateSpec before = WorkloadFields.template(stable);
        if (patch.edit().isPresent()) {
            return edited(patch.edit().get(), stable, problems);
        }
        PodTemplateSpec after;
        try {
            boolean needsSelector = !version.has(KubernetesFeature.SPREAD_BY_REVISION)
                    && SpreadPatch.label(patch).isPresent();
            after = (needsSelector ? SpreadPatch.selecting(WorkloadFields.selector(stable), patch) : patch)
                    .applied(before);
        } catch (ManifestException e) {
            problems.add("patch: " + e.getMessage());
            return Optional.empty();
        }
        if (after.getSpec() == null || after.getSpec().getContainers().isEmpty()) {
            problems.add("patch: removes all containers from the pod template."
                    + " Include only the fields to change in the patch");
            return Optional.empty();
        }
        if (patch.isOutdatedFor(before)) {
            problems.add("the images or resources of " + stable.getMetadata().getName()
                    + " have changed since the capacity advice was computed, and applying the"
                    + " advice would overwrite that change. Run capacityAdvice again");
            return Optional.empty();
        }
        Problems patchProblems = new Problems();
        SpreadPatch.conflict(patch, before.getSpec()).ifPresent(reason -> patchProblems.add("patch: " + reason));
        after.getSpec().getContainers().stream()
                .filter(container -> container.getImage() == null)
                .forEach(container -> patchProblems.add("patch: container " + container.getName()
                        + " does not exist in the pod template (existing containers: " + names(before)
                        + "). Correct the name, or specify an image to add a new container"));
        Set<String> reservedKeys = new TreeSet<>(patch.keys());
        reservedKeys.removeIf(key -> !key.startsWith(ReleaseLabels.MANAGER + "/"));
        if (!reservedKeys.isEmpty()) {
            patchProblems.add("patch: changes " + String.join(", ", reservedKeys)
                    + ", which Grey Release reserves for its own state. Remove that change from the patch");
        }
        Set<String> selected = selected(WorkloadFields.selector(stable));
        selected.removeIf(
                label -> Objects.equals(labels(before).get(label), labels(after).get(label)));
        if (!selected.isEmpty()) {
            patchProblems.add("patch: changes the pod label " + String.join(", ", selected) + ", which is part of the "
                    + stable.getKind() + "'s immutable selector. Remove that change from the patch");
        }
        patchProblems.found().forEach(problems::add);
        return patchProblems.isEmpty() ? Optional.of(after) : Optional.empty();
    }

    private static Optional<PodTemplateSpec> edited(TemplateEdit edit, HasMetadata stable, Problems problems) {
        PodTemplateSpec before = WorkloadFields.template(stable);
        Container main = PodImages.mainContainerFirst(stable.getMetadata().getName(), before)
                .get(0);
        try {
            return Optional.of(edit.applied(main.getName(), before));
        } catch (ManifestException e) {
            problems.add(e.getMessage());
            return Optional.empty();
        }
    }

    private static String names(PodTemplateSpec template) {
        return template.getSpec().getContainers().stream()
                .map(Container::getName)
                .collect(Collectors.joining(", "));
    }

    private static Set<String> selected(LabelSelector selector) {
        Set<String> labels = new TreeSet<>();
        if (selector.getMatchLabels() != null) {
            labels.addAll(selector.getMatchLabels().keySet());
        }
        selector.getMatchExpressions().stream()
                .map(LabelSelectorRequirement::getKey)
                .forEach(labels::add);
        return labels;
    }

    private static Map<String, String> labels(PodTemplateSpec template) {
        return template.getMetadata() == null || template.getMetadata().getLabels() == null
                ? Map.of()
                : template.getMetadata().getLabels();
    }
}
