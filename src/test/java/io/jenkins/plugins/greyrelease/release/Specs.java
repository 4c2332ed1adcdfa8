package io.jenkins.plugins.greyrelease.release;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds a release specification, starting from the defaults of {@code canaryBatch}. */
public final class Specs {
    private final String app;
    private String namespace = Rig.NS;
    private Change change;
    private List<String> clusters = List.of("gd9-a");
    private List<BatchSize> batches = List.of(new BatchSize.Rest());
    private Spread spread = Spread.SEQUENCE;
    private int maxParallel = 1;
    private boolean strict;
    private Capacity capacity = Capacity.AUTO;
    private Optional<String> maxSurge = Optional.empty();
    private Optional<String> maxUnavailable = Optional.empty();
    private Optional<Duration> minReady = Optional.empty();
    private Duration progressDeadline = Duration.ofMinutes(10);
    private Duration soak = Duration.ZERO;
    private OnFailure onFailure = OnFailure.ROLLBACK;
    private OnFailure onAbort = OnFailure.ROLLBACK;
    private int maxFailedClusters;
    private TrafficPolicy traffic = TrafficPolicy.DEFAULT;
    private WorkloadPolicy workload = WorkloadPolicy.DEFAULT;
    private boolean gitopsHandled;

    private Specs(String app) {
        this.app = app;
        this.change = new Change.Image(Optional.empty(), app + ":v2");
    }

    /** Defaults to the image {@code <app>:v2} in cluster {@code gd9-a} and namespace {@code shop}, in one batch. */
    public static Specs of(String app) {
        return new Specs(app);
    }

    public Specs change(Change value) {
        change = value;
        return this;
    }

    public Specs image(String image) {
        return change(new Change.Image(Optional.empty(), image));
    }

    public Specs image(String container, String image) {
        return change(new Change.Image(Optional.of(container), image));
    }

    public Specs manifest(Deployment deployment) {
        return change(new Change.Manifest("deploy/" + app + ".yaml", deployment, Optional.empty()));
    }

    /** Requests a rollback to the previous version. */
    public Specs earlier() {
        return change(new Change.Earlier(Optional.empty()));
    }

    public Specs earlier(String to) {
        return change(new Change.Earlier(Optional.of(to)));
    }

    public Specs namespace(String name) {
        namespace = name;
        return this;
    }

    public Specs clusters(List<String> names) {
        clusters = List.copyOf(names);
        return this;
    }

    public Specs clusters(String... names) {
        return clusters(List.of(names));
    }

    public Specs batches(BatchSize... sizes) {
        return batches(List.of(sizes));
    }

    public Specs batches(List<BatchSize> sizes) {
        batches = List.copyOf(sizes);
        return this;
    }

    public Specs spread(Spread value) {
        spread = value;
        return this;
    }

    public Specs maxParallel(int value) {
        maxParallel = value;
        return this;
    }

    public Specs strict() {
        strict = true;
        return this;
    }

    public Specs capacity(Capacity value) {
        capacity = value;
        return this;
    }

    public Specs maxSurge(String value) {
        return maxSurge(Optional.of(value));
    }

    /** Sets maxSurge. If the value is empty, the Deployment's own maxSurge applies. */
    public Specs maxSurge(Optional<String> value) {
        maxSurge = value;
        return this;
    }

    public Specs maxUnavailable(String value) {
        maxUnavailable = Optional.of(value);
        return this;
    }

    public Specs minReady(Duration value) {
        minReady = Optional.of(value);
        return this;
    }

    public Specs progressDeadline(Duration value) {
        progressDeadline = value;
        return this;
    }

    public Specs soak(Duration value) {
        soak = value;
        return this;
    }

    public Specs onFailure(OnFailure value) {
        onFailure = value;
        return this;
    }

    public Specs onAbort(OnFailure value) {
        onAbort = value;
        return this;
    }

    public Specs maxFailedClusters(int value) {
        maxFailedClusters = value;
        return this;
    }

    public Specs traffic(TrafficPolicy value) {
        traffic = value;
        return this;
    }

    public Specs workload(WorkloadPolicy value) {
        workload = value;
        return this;
    }

    public Specs gitopsHandled(boolean value) {
        gitopsHandled = value;
        return this;
    }

    public ReleaseSpec build() {
        return new ReleaseSpec(
                app,
                namespace,
                change,
                clusters,
                new Batches(batches, spread, maxParallel, strict),
                PodLimits.DEFAULT.withCapacity(capacity).withLimits(maxSurge, maxUnavailable),
                Timing.DEFAULT
                        .withMinReady(minReady)
                        .withProgressDeadline(progressDeadline)
                        .withSoak(soak),
                FailurePolicy.DEFAULT.with(onFailure, onAbort, maxFailedClusters),
                traffic,
                workload,
                gitopsHandled,
                List.of());
    }
}
