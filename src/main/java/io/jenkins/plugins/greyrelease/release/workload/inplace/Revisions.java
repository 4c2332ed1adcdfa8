package io.jenkins.plugins.greyrelease.release.workload.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.MapMaker;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** The ControllerRevisions of one StatefulSet or DaemonSet. */
record Revisions(HasMetadata workload, List<WorkloadRevision> owned) {
    /** The label that names a pod's revision. */
    static final String HASH = "controller-revision-hash";

    /** Every decision needs the templates, and parsing them would cost more than the decision itself. */
    private static final Map<ControllerRevision, PodTemplateSpec> PARSED =
            new MapMaker().weakKeys().makeMap();

    static Revisions of(HasMetadata workload, List<? extends HasMetadata> objects) {
        return new Revisions(
                workload,
                objects.stream()
                        .filter(each -> Workloads.owns(workload, each))
                        .map(Revisions::parse)
                        .toList());
    }

    static WorkloadRevision parse(HasMetadata object) {
        ControllerRevision revision = (ControllerRevision) object;
        return new WorkloadRevision(
                revision,
                Objects.requireNonNullElse(revision.getRevision(), 0L),
                PARSED.computeIfAbsent(revision, Revisions::template));
    }

    /** Other controllers store other data in ControllerRevisions. Such a revision gets an empty template. */
    private static PodTemplateSpec template(ControllerRevision revision) {
        JsonNode stored = Json.<JsonNode>valueToTree(revision).at("/data/spec/template");
        if (!(stored instanceof ObjectNode template) || !template.path("spec").has("containers")) {
            return new PodTemplateSpecBuilder().withNewSpec().endSpec().build();
        }
        template.remove("$patch");
        return Json.convertValue(template, PodTemplateSpec.class);
    }

    /** Returns the value of {@link #HASH} on a revision's pods. A StatefulSet uses the revision's whole name. */
    private String hash(WorkloadRevision revision) {
        return workload instanceof StatefulSet ? revision.name() : Workloads.label(revision.object(), HASH);
    }

    /** Returns the hash of the workload's pod template, or empty until the controller has recorded that template. */
    Optional<String> latest() {
        return owned.stream()
                .max(Comparator.comparingLong(WorkloadRevision::number))
                .filter(each -> WorkloadFields.isObserved(workload)
                        && TemplateHash.same(each.template(), WorkloadFields.template(workload)))
                .map(this::hash);
    }

    /** Returns the hashes of the selected revisions, newest first. */
    List<String> hashes(Predicate<PodTemplateSpec> selected) {
        return owned.stream()
                .filter(each -> selected.test(each.template()))
                .sorted(Comparator.comparingLong(WorkloadRevision::number).reversed())
                .map(this::hash)
                .toList();
    }

    /** Returns the template that the workload had when the release locked it. */
    Optional<PodTemplateSpec> origin() {
        return owned.stream()
                .map(WorkloadRevision::template)
                .filter(this::isOrigin)
                .findFirst();
    }

    boolean isOrigin(PodTemplateSpec template) {
        return TemplateHash.matches(Workloads.label(workload, ReleaseLabels.ORIGIN), template);
    }
}
