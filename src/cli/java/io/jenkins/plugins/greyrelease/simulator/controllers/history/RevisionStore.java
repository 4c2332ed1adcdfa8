package io.jenkins.plugins.greyrelease.simulator.controllers.history;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerCache;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerRefs;
import io.jenkins.plugins.greyrelease.simulator.controllers.OwnerReferences;
import io.jenkins.plugins.greyrelease.simulator.controllers.TemplateText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Creates, renumbers and deletes the ControllerRevisions of one workload kind.
 *
 * @param <O> StatefulSet or DaemonSet
 */
public final class RevisionStore<O extends HasMetadata> {
    /** Leaves room for the hash within the limit of 253 characters. */
    private static final int MAX_PREFIX_LENGTH = 223;

    private record Serialized(PodTemplateSpec template, String text) {}

    private final SimulatedApi api;
    private final String manager;
    private final Kind<O> kind;
    private final String hashLabel;
    private final ControllerCache<ControllerRevision> revisions;

    /** Decoding and serializing would otherwise dominate each sync. Both maps are keyed by UID and never iterated. */
    private final Map<String, Revision> decoded = new HashMap<>();

    private final Map<String, Serialized> serialized = new HashMap<>();

    /** @param hashLabel the label of a ControllerRevision that holds its hash, which differs between the kinds */
    public RevisionStore(
            SimulatedApi api,
            String manager,
            Kind<O> kind,
            String hashLabel,
            ControllerCache<ControllerRevision> revisions) {
        this.api = api;
        this.manager = manager;
        this.kind = kind;
        this.hashLabel = hashLabel;
        this.revisions = revisions;
        revisions.onChange((before, after) -> {
            if (after == null) {
                decoded.remove(before.getMetadata().getUid());
            }
        });
    }

    /**
     * Makes sure that the template has a revision with the highest number. If the owner had the same template before,
     * that revision is reused and gets a new number.
     *
     * @param collisions the owner's {@code status.collisionCount}, or null
     */
    public History record(O owner, LabelSelector selector, PodTemplateSpec template, Integer collisions) {
        int count = collisions == null ? 0 : collisions;
        String text = text(owner, template);
        List<Revision> older = claim(owner, selector);
        Revision same = older.stream()
                .filter(each -> each.text().equals(text))
                .reduce((first, second) -> second)
                .orElse(null);
        older.remove(same);
        long next = older.isEmpty() ? 1 : older.get(older.size() - 1).number() + 1;
        while (same == null) {
            ControllerRevision wanted = build(owner, template, TemplateText.hash(text, count), next);
            // The cache may not have the revision yet, so a taken name is a collision only if the content differs.
            Revision stored = decode(api.find(
                            Kind.CONTROLLER_REVISION,
                            wanted.getMetadata().getNamespace(),
                            wanted.getMetadata().getName())
                    .orElseGet(() -> api.create(manager, Kind.CONTROLLER_REVISION, wanted)));
            if (stored.text().equals(text)) {
                same = stored;
            } else {
                count++;
            }
        }
        if (same.number() < next) {
            same = same.with(
                    api.update(manager, Kind.CONTROLLER_REVISION, ObjectShape.with(same.object(), "revision", next)));
        }
        return new History(same, older, count);
    }

    /** Deletes the first {@code count} of the given revisions. Deletes nothing if the count is negative. */
    public void delete(List<Revision> unused, int count) {
        unused.stream()
                .limit(Math.max(0, count))
                .forEach(each -> api.deleteIfPresent(manager, Kind.CONTROLLER_REVISION, each.object()));
    }

    /** Releases the memory that is held for a deleted owner. */
    public void forget(O owner) {
        serialized.remove(owner.getMetadata().getUid());
    }

    private List<Revision> claim(O owner, LabelSelector selector) {
        List<ControllerRevision> candidates =
                new ArrayList<>(revisions.ownedBy(owner.getMetadata().getUid()));
        candidates.addAll(revisions.orphans(owner.getMetadata().getNamespace()));
        return new ControllerRefs<>(api, manager, kind, Kind.CONTROLLER_REVISION)
                .claim(owner, selector, candidates).stream()
                        .map(this::decode)
                        .sorted(Comparator.comparingLong(Revision::number))
                        .collect(Collectors.toCollection(ArrayList::new));
    }

    private Revision decode(ControllerRevision object) {
        return decoded.computeIfAbsent(object.getMetadata().getUid(), uid -> Revision.of(object))
                .with(object);
    }

    private String text(O owner, PodTemplateSpec template) {
        return serialized
                .compute(
                        owner.getMetadata().getUid(),
                        (uid, known) -> known != null && known.template() == template
                                ? known
                                : new Serialized(template, TemplateText.canonical(Json.valueToTree(template))))
                .text();
    }

    private ControllerRevision build(O owner, PodTemplateSpec template, String hash, long number) {
        String prefix = owner.getMetadata().getName();
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withName(prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX_LENGTH)) + "-" + hash)
                .withNamespace(owner.getMetadata().getNamespace())
                .withLabels(
                        template.getMetadata() == null
                                ? null
                                : template.getMetadata().getLabels())
                .addToLabels(hashLabel, hash)
                .withAnnotations(owner.getMetadata().getAnnotations())
                .withOwnerReferences(OwnerReferences.reference(kind, owner))
                .build();
        return new ControllerRevision("apps/v1", Revision.data(template), "ControllerRevision", metadata, number);
    }
}
