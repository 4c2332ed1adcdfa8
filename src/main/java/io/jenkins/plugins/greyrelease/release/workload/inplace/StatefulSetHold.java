package io.jenkins.plugins.greyrelease.release.workload.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Holds a StatefulSet with a partition, so that a pod that dies comes back with its old version. A rollback uses
 * {@code OnDelete} instead, because a partition cannot replace a broken pod before the healthy pods above it.
 */
final class StatefulSetHold extends UpdateStrategyHold {
    /** A partition equal to the replica count would give the new version to the pods of a scale-up. */
    private static final int ALL_OLD = Integer.MAX_VALUE;

    /** The saved strategy if the owner has set no {@code rollingUpdate}. */
    private static final String NONE = "none";

    private static final String UNLIMITED = "partition-0";
    private static final Pattern WITH_LIMIT = Pattern.compile(UNLIMITED + "-unavailable-(\\d{1,9})(p?)");

    @Override
    public HasMetadata set(HasMetadata workload, boolean held) {
        if (held) {
            return at(workload, ALL_OLD);
        }
        Optional<IntOrString> limit = maxUnavailable(workload);
        // The API server adds a limit of 1 as soon as rollingUpdate exists.
        boolean isBare = saved(workload).equals(NONE)
                && limit.map(UpdateStrategyHold::text).orElse("1").equals("1");
        return withStrategy(workload, strategy(ROLLING_UPDATE, isBare ? null : rolling(0, limit)));
    }

    /** Returns a copy in which the pods from this index upwards get the current pod template. */
    static HasMetadata at(HasMetadata workload, int partition) {
        return edit(workload, strategy(ROLLING_UPDATE, rolling(partition, maxUnavailable(workload))))
                .label(ReleaseLabels.PARTITION, partition)
                .edited();
    }

    @Override
    HasMetadata forDeletion(HasMetadata workload) {
        return edit(workload, strategy(ON_DELETE, null))
                .without(ReleaseLabels.PARTITION)
                .edited();
    }

    private static WorkloadEdit edit(HasMetadata workload, StatefulSetUpdateStrategy strategy) {
        return new WorkloadEdit(Kind.STATEFUL_SET.untyped(), withStrategy(workload, strategy))
                .label(ReleaseLabels.STRATEGY, saved(workload));
    }

    /** Encodes the owner's settings as a label value. The API server rejects them together with {@code OnDelete}. */
    private static String saved(HasMetadata workload) {
        String label = Workloads.label(workload, ReleaseLabels.STRATEGY);
        if (!label.isEmpty()) {
            return label;
        }
        return rolling(workload)
                .map(own -> UNLIMITED
                        + (own.getMaxUnavailable() == null
                                ? ""
                                : "-unavailable-"
                                        + text(own.getMaxUnavailable()).replace("%", "p")))
                .orElse(NONE);
    }

    private static Optional<IntOrString> maxUnavailable(HasMetadata workload) {
        Matcher saved = WITH_LIMIT.matcher(Workloads.label(workload, ReleaseLabels.STRATEGY));
        if (!isOnDelete(workload) || !saved.matches()) {
            return rolling(workload).map(RollingUpdateStatefulSetStrategy::getMaxUnavailable);
        }
        return Optional.of(
                saved.group(2).isEmpty()
                        ? new IntOrString(Integer.valueOf(saved.group(1)))
                        : new IntOrString(saved.group(1) + "%"));
    }

    private static Optional<RollingUpdateStatefulSetStrategy> rolling(HasMetadata workload) {
        return Optional.ofNullable(((StatefulSet) workload).getSpec().getUpdateStrategy())
                .map(StatefulSetUpdateStrategy::getRollingUpdate);
    }

    private static RollingUpdateStatefulSetStrategy rolling(int partition, Optional<IntOrString> maxUnavailable) {
        return new RollingUpdateStatefulSetStrategy(maxUnavailable.orElse(null), partition);
    }

    private static StatefulSetUpdateStrategy strategy(String type, RollingUpdateStatefulSetStrategy rolling) {
        return new StatefulSetUpdateStrategy(rolling, type);
    }

    static int partition(HasMetadata workload) {
        return rolling(workload)
                .map(RollingUpdateStatefulSetStrategy::getPartition)
                .orElse(0);
    }

    @Override
    public boolean isSet(HasMetadata workload) {
        return isOnDelete(workload)
                ? !Workloads.label(workload, ReleaseLabels.STRATEGY).isEmpty()
                        && Workloads.label(workload, ReleaseLabels.PARTITION).isEmpty()
                : partition(workload) == Workloads.number(workload, ReleaseLabels.PARTITION, ALL_OLD);
    }

    @Override
    public boolean isPartial(HasMetadata workload) {
        return !isOnDelete(workload) && isSet(workload) && partition(workload) != ALL_OLD;
    }

    @Override
    Optional<String> restriction(HasMetadata workload) {
        if (isOnDelete(workload)) {
            return Optional.of("the update strategy OnDelete");
        }
        return Optional.of("the partition " + partition(workload)).filter(text -> partition(workload) > 0);
    }

    @Override
    public Optional<String> conflict(JsonNode before, JsonNode after) {
        if (isDeclared(before, after, "/spec/updateStrategy/rollingUpdate/partition")) {
            return Optional.of("spec.updateStrategy.rollingUpdate.partition");
        }
        if (after.at("/spec/updateStrategy/type").asText().equals(ON_DELETE)) {
            return Optional.of("spec.updateStrategy.type");
        }
        return Stream.of("/spec/updateStrategy", "/spec/updateStrategy/rollingUpdate")
                .filter(pointer -> isDropped(before, after, pointer))
                .findFirst()
                .map(pointer -> pointer.substring(1).replace('/', '.'));
    }
}
