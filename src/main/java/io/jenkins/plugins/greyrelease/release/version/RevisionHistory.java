package io.jenkins.plugins.greyrelease.release.version;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.RollbackTarget;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The revision history of an app in one cluster.
 *
 * @param cluster the cluster name
 * @param now the current revision
 * @param before the earlier revisions, newest first
 */
public record RevisionHistory(String cluster, Revision now, List<Revision> before) {
    /**
     * One revision.
     *
     * @param number the revision number, or 0 if unknown
     * @param release the ID of the release that created the revision, or an empty string if it came from an ordinary
     *     rollout
     */
    public record Revision(long number, PodTemplateSpec template, String release) {

        boolean released() {
            return !release.isEmpty();
        }

        /**
         * Whether the templates are equal apart from labels and annotations, such as the annotation that
         * {@code kubectl rollout restart} sets. {@link ReleaseLabels#MANIFESTS} does count, because it stands for a
         * version of the app's other objects. So does a chart's annotation such as {@code checksum/config}.
         */
        boolean hasPodsOf(PodTemplateSpec other) {
            return isSameVersion(template, other);
        }

        private static Map<String, String> checksums(PodTemplateSpec template) {
            Map<String, String> annotations = new HashMap<>(Optional.ofNullable(template.getMetadata())
                    .map(ObjectMeta::getAnnotations)
                    .orElse(Map.of()));
            annotations
                    .keySet()
                    .removeIf(key -> !key.equals(ReleaseLabels.MANIFESTS) && !key.matches("(?i).*checksum.*"));
            return annotations;
        }

        private static PodTemplateSpec withoutMetadata(PodTemplateSpec template) {
            return new PodTemplateSpecBuilder().withSpec(template.getSpec()).build();
        }
    }

    public RevisionHistory {
        before = List.copyOf(before);
    }

    /** @param owned the workload's revisions */
    public static RevisionHistory of(String cluster, HasMetadata stable, List<WorkloadRevision> owned) {
        PodTemplateSpec template = WorkloadFields.template(stable);
        String app = stable.getMetadata().getName();
        List<Revision> all = owned.stream()
                .map(set -> revision(app, set))
                .sorted(Comparator.comparingLong(Revision::number).reversed())
                .toList();
        return new RevisionHistory(
                cluster,
                all.stream()
                        .filter(each -> TemplateHash.same(each.template(), template))
                        .findFirst()
                        .map(set -> new Revision(set.number(), template, set.release()))
                        .orElse(new Revision(0, template, "")),
                all.stream()
                        .filter(each -> !TemplateHash.same(each.template(), template))
                        .toList());
    }

    private static Revision revision(String app, WorkloadRevision set) {
        // A release's ReplicaSet is named <app>-<release>-<hash>; an ordinary one is named <app>-<hash>.
        String name = set.name();
        int end = name.startsWith(app + "-") ? name.indexOf('-', app.length() + 1) : -1;
        String recreatedBy = Workloads.label(set.object(), ReleaseLabels.RECREATED_BY);
        return new Revision(
                set.number(),
                TemplateHash.withoutHash(set.template()),
                end < 0 || !recreatedBy.isEmpty() ? recreatedBy : name.substring(app.length() + 1, end));
    }

    /** The current revision, followed by the earlier ones. */
    Stream<Revision> all() {
        return Stream.concat(Stream.of(now), before.stream());
    }

    /**
     * Returns this cluster's pod template for the given version. The current template is preferred if it matches the
     * version. Otherwise, the newest matching template is used.
     */
    public Optional<PodTemplateSpec> template(RollbackTarget version) {
        ImageKeys imageKeys = new ImageKeys(
                Stream.concat(version.images().stream(), all().flatMap(each -> PodImages.of(each.template()).stream()))
                        .toList());
        return all().filter(each -> version.templates().contains(TemplateHash.of(each.template())))
                .findFirst()
                .or(() -> all().filter(each -> imageKeys.has(each.template(), version.images()))
                        .findFirst())
                .map(Revision::template);
    }

    /**
     * Lists the earlier revisions, numbered as in {@code kubectl rollout history}:
     * {@code 2 (shop/cart:2); 1 (shop/cart:1)}.
     */
    public String describe() {
        return before.stream()
                .map(each -> each.number() + " (" + String.join(", ", PodImages.of(each.template())) + ")")
                .collect(Collectors.joining("; "));
    }

    /** Whether a rollback treats the change from one template to the other as a restart, and so skips it. */
    public static boolean isSameVersion(PodTemplateSpec one, PodTemplateSpec other) {
        return TemplateHash.same(Revision.withoutMetadata(one), Revision.withoutMetadata(other))
                && Revision.checksums(one).equals(Revision.checksums(other));
    }
}
