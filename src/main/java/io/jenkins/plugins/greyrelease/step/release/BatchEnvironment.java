package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the environment variables and the display label for the block that runs after a batch. */
final class BatchEnvironment {
    private BatchEnvironment() {}

    /**
     * Returns the {@code GREY_*} variables. If a batch covers several clusters, a cluster-specific variable has one
     * value for each cluster, separated by spaces.
     */
    static Map<String, String> of(ReleaseSpec spec, BatchReport batch) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("GREY_APP", spec.app());
        environment.put("GREY_NAMESPACE", spec.namespace());
        environment.put("GREY_RELEASE", batch.release());
        environment.put("GREY_BATCH", Integer.toString(batch.batch()));
        environment.put("GREY_BATCHES", Integer.toString(batch.batches()));
        environment.put("GREY_CLUSTER", joined(batch, BatchReport.ClusterEntry::cluster));
        environment.put("GREY_CANARY", joined(batch, BatchReport.ClusterEntry::canary));
        environment.put("GREY_STABLE", joined(batch, BatchReport.ClusterEntry::stable));
        environment.put("GREY_SELECTOR", joined(batch, BatchReport.ClusterEntry::selector));
        environment.put("GREY_STABLE_SELECTOR", joined(batch, BatchReport.ClusterEntry::stableSelector));
        environment.put(
                "GREY_PREVIEW", joined(batch, BatchReport.ClusterEntry::preview).strip());
        environment.put("GREY_IMAGE", batch.image());
        environment.put("GREY_PLAN", batch.planHash());
        batch.stage().ifPresent(stage -> {
            environment.put("GREY_GROUP", spec.app());
            environment.put("GREY_STAGE", Integer.toString(stage.number()));
            environment.put("GREY_APP", joined(batch, BatchReport.ClusterEntry::stable));
            environment.put("GREY_CLUSTER", batch.places().get(0).cluster());
            environment.put(
                    "GREY_IMAGE",
                    stage.images().stream()
                            .map(image -> image.replaceAll("[, ]+", ","))
                            .collect(Collectors.joining(" ")));
        });
        return environment;
    }

    /** Returns a label such as {@code batch 2/3 gd9-a}. */
    static String label(BatchReport batch) {
        return batch.stage()
                        .map(stage -> "stage " + stage.number() + "/" + stage.stages() + " ")
                        .orElse("") + "batch " + batch.batch() + "/" + batch.batches() + " "
                + batch.places().stream()
                        .map(BatchReport.ClusterEntry::cluster)
                        .distinct()
                        .collect(Collectors.joining(" "));
    }

    private static String joined(BatchReport batch, Function<BatchReport.ClusterEntry, String> part) {
        return batch.places().stream().map(part).collect(Collectors.joining(" "));
    }
}
