package io.jenkins.plugins.greyrelease.simulator.controllers.statefulset;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.simulator.controllers.TemplatePods;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.History;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.Revision;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Names and builds the pods of a StatefulSet. */
final class StatefulPods {
    private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,9}");

    private StatefulPods() {}

    static String name(StatefulSet set, long ordinal) {
        return set.getMetadata().getName() + "-" + ordinal;
    }

    /** The pod's ordinal, or -1 if the pod's name does not belong to the set. */
    static long ordinal(StatefulSet set, Pod pod) {
        String prefix = set.getMetadata().getName() + "-";
        String name = pod.getMetadata().getName();
        String suffix = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
        return ORDINAL.matcher(suffix).matches() ? Long.parseLong(suffix) : -1;
    }

    static Pod build(StatefulSet set, long ordinal, Revision revision) {
        String name = name(set, ordinal);
        ObjectMeta metadata = TemplatePods.metadata(Kind.STATEFUL_SET, set, revision.template())
                .withName(name)
                .addToLabels(History.POD_LABEL, revision.name())
                .addToLabels("statefulset.kubernetes.io/pod-name", name)
                .addToLabels("apps.kubernetes.io/pod-index", Long.toString(ordinal))
                .build();
        PodSpec spec = ObjectShape.with(revision.template().getSpec(), "hostname", name);
        spec.setSubdomain(set.getSpec().getServiceName());
        spec.setVolumes(volumes(set, ordinal, spec.getVolumes()));
        return new Pod("v1", "Pod", metadata, spec, null);
    }

    /** A claim template replaces a volume that has the same name. */
    private static List<Volume> volumes(StatefulSet set, long ordinal, List<Volume> own) {
        Map<String, Volume> volumes = new LinkedHashMap<>();
        for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
            String name = template.getMetadata().getName();
            volumes.put(
                    name,
                    new VolumeBuilder()
                            .withName(name)
                            .withNewPersistentVolumeClaim(StatefulClaims.name(set, template, ordinal), null)
                            .build());
        }
        own.forEach(volume -> volumes.putIfAbsent(volume.getName(), volume));
        return List.copyOf(volumes.values());
    }
}
