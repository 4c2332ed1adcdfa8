package io.jenkins.plugins.greyrelease.release;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.manifest.TemplatePatch;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What somebody asked to be released: {@code canaryBatch}'s arguments after they were found good. Amounts are pods.
 *
 * @param app name of the Deployment
 * @param namespace where it lives in every cluster
 * @param change the new version
 * @param clusters names in order, at least one
 * @param batches sizes and order of the batches
 * @param limits how many pods may be extra or missing
 * @param timing how long the release waits
 * @param failures what a failure or an abort leads to
 * @param traffic which requests go to the new version
 * @param gitopsHandled whether the pipeline writes the new version back itself
 * @param without those of {@code clusters} that it goes on without, since they are down or gone
 */
public record ReleaseSpec(
        String app,
        String namespace,
        Change change,
        List<String> clusters,
        Batches batches,
        PodLimits limits,
        Timing timing,
        FailurePolicy failures,
        TrafficPolicy traffic,
        boolean gitopsHandled,
        List<String> without) {

    public ReleaseSpec {
        clusters = List.copyOf(clusters);
        without = List.copyOf(without);
    }

    /** The same with another new version. */
    public ReleaseSpec with(Change other) {
        return with(other, clusters, without);
    }

    /** The same without these clusters, and those that it goes on without already. */
    public ReleaseSpec without(Collection<String> more) {
        return with(
                change,
                clusters,
                Stream.concat(without.stream(), more.stream()).distinct().toList());
    }

    /** The same in these clusters. */
    public ReleaseSpec in(List<String> others) {
        return with(change, others, List.of());
    }

    /** The same in the clusters that are left, as if it had been asked for so. */
    public ReleaseSpec inThoseLeft() {
        return with(
                change,
                clusters.stream().filter(each -> !without.contains(each)).toList(),
                without);
    }

    private ReleaseSpec with(Change other, List<String> where, List<String> leftOut) {
        return new ReleaseSpec(
                app, namespace, other, where, batches, limits, timing, failures, traffic, gitopsHandled, leftOut);
    }

    /** The new version of an app. */
    public sealed interface Change {
        /** The images that it names, each once; none for a rollback. */
        List<String> images();

        /** The same with other references in their place. */
        Change withImages(UnaryOperator<String> other);

        /** The image or the manifest; empty: only configuration or a patch changes what runs. */
        default Optional<Change> code() {
            return Optional.of(this);
        }

        /** The configuration that comes with it; empty: that which runs stays. */
        default Optional<Configuration> config() {
            return Optional.empty();
        }

        /** What is patched in the pod template first; empty: nothing. */
        default Optional<TemplatePatch> patch() {
            return Optional.empty();
        }

        /**
         * Another image, everything else stays.
         *
         * @param container name; empty: the only container, or the one whose image has the same repository, and those
         *     that run the same image as it
         * @param image with tag or digest
         */
        record Image(Optional<String> container, String image) implements Change {
            @Override
            public List<String> images() {
                return List.of(image);
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Image(container, other.apply(image));
            }
        }

        /**
         * The pod template of this workload, as {@code kubectl apply} would bring it to what runs.
         *
         * @param file what the workload was read from, as it was named
         * @param readBefore the same as format 1 read it, whose releases are named by that
         */
        record Manifest(String file, HasMetadata workload, Optional<? extends HasMetadata> readBefore)
                implements Change {
            public PodTemplateSpec template() {
                return WorkloadFields.template(workload);
            }

            @Override
            public List<String> images() {
                return PodImages.of(template());
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Manifest(file, replaced(workload, other), readBefore.map(each -> replaced(each, other)));
            }

            private static HasMetadata replaced(HasMetadata in, UnaryOperator<String> other) {
                return WorkloadFields.withTemplate(in, PodImages.replaced(WorkloadFields.template(in), other));
            }
        }

        /**
         * New configuration.
         *
         * @param code an image or a manifest that comes with it; empty: what runs gets it
         */
        record Configured(Optional<Change> code, Configuration files) implements Change {
            @Override
            public List<String> images() {
                return code.map(Change::images).orElse(List.of());
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Configured(code.map(each -> each.withImages(other)), files);
            }

            @Override
            public Optional<Configuration> config() {
                return Optional.of(files);
            }
        }

        /**
         * The pod template that runs, patched.
         *
         * @param rest an image or a configuration that comes with it; empty: both stay
         */
        record Patched(Optional<Change> rest, TemplatePatch template) implements Change {
            @Override
            public List<String> images() {
                return Stream.concat(rest.stream().flatMap(each -> each.images().stream()), template.images().stream())
                        .distinct()
                        .toList();
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Patched(rest.map(each -> each.withImages(other)), template.withImages(other));
            }

            @Override
            public Optional<Change> code() {
                return rest.flatMap(Change::code);
            }

            @Override
            public Optional<Configuration> config() {
                return rest.flatMap(Change::config);
            }

            @Override
            public Optional<TemplatePatch> patch() {
                return Optional.of(template);
            }
        }

        /**
         * A rollback to an earlier version.
         *
         * @param to number of a revision, or an image; empty: the version before
         * @param version what that is for all clusters, once it is chosen. Releases that were begun by an earlier
         *     version of this program have none: each cluster goes to its own newest other revision
         */
        record Earlier(Optional<String> to, Optional<RollbackTarget> version) implements Change {
            /** What somebody asks for: the version is not chosen yet. */
            public Earlier(Optional<String> to) {
                this(to, Optional.empty());
            }

            /** The same with what it is for all clusters. */
            public Earlier with(RollbackTarget chosen) {
                return new Earlier(to, Optional.of(chosen));
            }

            @Override
            public List<String> images() {
                return List.of();
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return this;
            }
        }
    }

    /** How capacity is kept while versions change. */
    public enum Capacity {
        /** Surge with an autoscaler, replace without. */
        AUTO,
        /** Stable shrinks as the canary grows; an autoscaler is frozen throughout. */
        REPLACE,
        /** The canary is extra; stable goes at the end; the autoscaler works until then. */
        SURGE
    }

    /** What a failure leads to. */
    public enum OnFailure {
        ROLLBACK,
        PAUSE,
        /** Roll this cluster back and go on with the next. */
        CONTINUE
    }
}
