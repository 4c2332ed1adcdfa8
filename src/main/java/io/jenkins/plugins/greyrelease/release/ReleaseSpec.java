package io.jenkins.plugins.greyrelease.release;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.TemplatePatch;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A release request, which holds the validated arguments of {@code canaryBatch}. All amounts in the request are numbers
 * of pods.
 *
 * @param app name of the workload
 * @param namespace the app's namespace in every cluster
 * @param change the new version
 * @param clusters the cluster names in release order, at least one
 * @param limits the maximum numbers of extra pods and of unavailable pods
 * @param failures the reaction to a failure or an abort
 * @param traffic which requests go to the new version
 * @param gitopsHandled whether the pipeline itself commits the new version to the GitOps repository
 * @param without the members of {@code clusters} that are skipped because they are down or no longer exist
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
        WorkloadPolicy workload,
        boolean gitopsHandled,
        List<String> without) {

    public ReleaseSpec {
        clusters = List.copyOf(clusters);
        without = List.copyOf(without);
    }

    /** The kind of the app's workload. */
    public Kind<HasMetadata> kind() {
        return workload.kind().kind();
    }

    public ReleaseSpec with(Change other) {
        return with(other, clusters, without);
    }

    /** The namespaces in which the release makes changes: that of the app, followed by those of its routes. */
    public List<String> namespaces() {
        return Stream.concat(
                        Stream.of(namespace),
                        members().stream().flatMap(each -> RouteName.otherNamespaces(each.traffic.routes()).stream()))
                .distinct()
                .toList();
    }

    /** Returns the request for another workload that is released together with the app. It changes no routes. */
    public ReleaseSpec forFollower(HasMetadata other, Change own) {
        return new ReleaseSpec(
                other.getMetadata().getName(),
                namespace,
                own,
                clusters,
                batches,
                limits,
                timing,
                failures,
                TrafficPolicy.DEFAULT,
                workload.with(WorkloadKind.of(other).orElseThrow()),
                gitopsHandled,
                without);
    }

    /**
     * Combines requests into a release group, which takes the place of an app. The members must have the same
     * namespace, batches and failure policy, and list their clusters in the order of {@code clusters}.
     */
    public static ReleaseSpec group(String name, List<String> clusters, List<List<ReleaseSpec>> stages) {
        return group(
                new GroupLayout(
                        name,
                        stages.stream()
                                .map(stage -> stage.stream()
                                        .map(each -> each.workload.kind().app(each.app))
                                        .toList())
                                .toList()),
                clusters,
                stages.stream().flatMap(List::stream).toList());
    }

    /** Like {@link #group(String, List, List)}, for some or all members of a known layout. */
    public static ReleaseSpec group(GroupLayout layout, List<String> clusters, List<ReleaseSpec> members) {
        ReleaseSpec first = members.get(0);
        return new ReleaseSpec(
                layout.name(),
                first.namespace,
                new Change.Group(
                        layout,
                        members.stream()
                                .map(each -> each.with(each.traffic, each.workload.in(layout)))
                                .toList()),
                clusters,
                first.batches,
                first.limits,
                first.timing,
                first.failures,
                members.stream()
                        .map(ReleaseSpec::traffic)
                        .filter(each -> !each.marksLane().isEmpty())
                        .findFirst()
                        .orElse(TrafficPolicy.DEFAULT),
                WorkloadPolicy.DEFAULT,
                first.gitopsHandled,
                members.stream()
                        .flatMap(each -> each.without.stream())
                        .distinct()
                        .toList());
    }

    /** Returns the requests for the individual apps: the members of a group, or else this request. */
    public List<ReleaseSpec> members() {
        return change instanceof Change.Group group ? group.members() : List.of(this);
    }

    /** Returns a copy for another app of the namespace. */
    public ReleaseSpec forApp(WorkloadKind kind, String name) {
        return new ReleaseSpec(
                name,
                namespace,
                change,
                clusters,
                batches,
                limits,
                timing,
                failures,
                TrafficPolicy.DEFAULT,
                WorkloadPolicy.DEFAULT.with(kind),
                gitopsHandled,
                without);
    }

    public boolean isGroup() {
        return change instanceof Change.Group;
    }

    /** Returns the group that this app is a member of. */
    public Optional<GroupLayout> memberOf() {
        return workload.groupOf(app);
    }

    public ReleaseSpec with(TrafficPolicy otherTraffic, WorkloadPolicy otherWorkload) {
        return new ReleaseSpec(
                app,
                namespace,
                change,
                clusters,
                batches,
                limits,
                timing,
                failures,
                otherTraffic,
                otherWorkload,
                gitopsHandled,
                without);
    }

    /** Returns a copy with the change that applies to one cluster. */
    public ReleaseSpec forCluster(String cluster) {
        return with(change.in(cluster));
    }

    /** Whether all clusters must be held before the first is changed. A script or a commit can reach any of them. */
    public boolean holdsAllClusters() {
        return change instanceof Change.Delegated delegated && delegated.tool() instanceof DeployScripts;
    }

    public boolean commitsToGit() {
        return change instanceof Change.Delegated delegated && delegated.tool().type() == DeployTool.Type.GITOPS;
    }

    /** Whether this release restores an earlier version. */
    public boolean isRollback() {
        return members().get(0).change instanceof Change.Earlier;
    }

    /** Returns a copy that skips these clusters in addition to those already skipped. */
    public ReleaseSpec without(Collection<String> more) {
        return with(
                change instanceof Change.Group group
                        ? new Change.Group(
                                group.layout(),
                                group.members().stream()
                                        .map(each -> each.without(more))
                                        .toList())
                        : change,
                clusters,
                Stream.concat(without.stream(), more.stream()).distinct().toList());
    }

    /** Returns a copy for these clusters. */
    public ReleaseSpec in(List<String> others) {
        return with(change, others, List.of());
    }

    /** Returns a copy that omits the skipped clusters from {@code clusters}, as if they had not been requested. */
    public ReleaseSpec inRemainingClusters() {
        return with(
                change,
                clusters.stream().filter(each -> !without.contains(each)).toList(),
                without);
    }

    private ReleaseSpec with(Change other, List<String> where, List<String> skipped) {
        return new ReleaseSpec(
                app,
                namespace,
                other,
                where,
                batches,
                limits,
                timing,
                failures,
                traffic,
                workload,
                gitopsHandled,
                skipped);
    }

    /** The new version of an app. */
    public sealed interface Change {
        /** Returns the distinct images of the change; none for a rollback. */
        List<String> images();

        /** Returns a copy with the image references replaced. */
        Change withImages(UnaryOperator<String> other);

        /** Returns the change that applies to one cluster. The result contains no {@link PerCluster}. */
        default Change in(String cluster) {
            return this;
        }

        /** Returns the image or manifest change, or empty if only the configuration or a patch changes. */
        default Optional<Change> code() {
            return Optional.of(this);
        }

        /** Whether to create the app if the cluster does not have it. Call this on the change for one cluster. */
        default boolean installs() {
            return false;
        }

        /** Returns the new configuration, or empty if the release keeps the current configuration. */
        default Optional<Configuration> config() {
            return Optional.empty();
        }

        /** Returns the patch for the pod template, if any. The patch is applied before the other changes. */
        default Optional<TemplatePatch> patch() {
            return Optional.empty();
        }

        /**
         * Changes only the image.
         *
         * @param container the container name. If empty, the pod's only container is selected, or else the container
         *     whose image has the same repository. Other containers that run the same image as the selected container
         *     are changed too
         * @param image the new image, with a tag or digest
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
         * Applies the pod template of a manifest to the running workload, as {@code kubectl apply} would.
         *
         * @param file the manifest file, as the user specified it
         * @param readBefore the workload as parsed by earlier versions of this program, which used storage format 1. If
         *     a release was started by such a version, its ID is derived from this value
         * @param others the other objects in the file, which are compared with the cluster but not applied
         */
        record Manifest(
                String file, HasMetadata workload, Optional<? extends HasMetadata> readBefore, List<HasMetadata> others)
                implements Change {
            public Manifest {
                others = List.copyOf(others);
            }

            public Manifest(String file, HasMetadata workload, Optional<? extends HasMetadata> readBefore) {
                this(file, workload, readBefore, List.of());
            }

            public PodTemplateSpec template() {
                return WorkloadFields.template(workload);
            }

            @Override
            public List<String> images() {
                return PodImages.of(template());
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Manifest(
                        file, replaced(workload, other), readBefore.map(each -> replaced(each, other)), others);
            }

            private static HasMetadata replaced(HasMetadata in, UnaryOperator<String> other) {
                return WorkloadFields.withTemplate(in, PodImages.replaced(WorkloadFields.template(in), other));
            }
        }

        /**
         * Applies all objects of a set of manifests, and releases every changed workload in the same batches.
         *
         * @param app the name of the app's workload, which the set must contain
         * @param acceptsSharedConfig whether a ConfigMap or Secret is allowed to change while running pods read it
         * @param installs whether to create the app in clusters that do not have it
         */
        record Apply(String app, ManifestSet manifests, boolean acceptsSharedConfig, boolean installs)
                implements Change {
            public Apply(String app, ManifestSet manifests, boolean acceptsSharedConfig) {
                this(app, manifests, acceptsSharedConfig, false);
            }

            @Override
            public List<String> images() {
                return manifests.releasable().stream()
                        .flatMap(each -> PodImages.of(WorkloadFields.template(each)).stream())
                        .distinct()
                        .toList();
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Apply(
                        app,
                        manifests.withTemplates(each -> PodImages.replaced(each, other)),
                        acceptsSharedConfig,
                        installs);
            }

            /** Returns the part of the change that concerns the pod template of the app's own workload. */
            @Override
            public Optional<Change> code() {
                return manifests.app(app).map(each -> new Manifest(manifests.source(), each, Optional.empty()));
            }
        }

        /**
         * Lets Helm, a script or a GitOps controller apply the new version while the release holds the workloads.
         *
         * @param fingerprint identifies what the tool applies, apart from {@code image}
         * @param request identifies the execution of the step, and stays the same after a restart
         */
        record Delegated(
                DeployTool tool,
                String fingerprint,
                String request,
                Optional<Image> image,
                boolean acceptsSharedConfig,
                boolean installs)
                implements Change {

            @Override
            public List<String> images() {
                return image.map(Image::images).orElse(List.of());
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Delegated(
                        tool,
                        fingerprint,
                        request,
                        image.map(each -> (Image) each.withImages(other)),
                        acceptsSharedConfig,
                        installs);
            }

            @Override
            public Optional<Change> code() {
                return image.map(Change.class::cast);
            }

            /** Whether the chart and values are those that the step started with. The tool must be Helm. */
            public boolean isRenderedBy(HelmRevision rendered) {
                return rendered.fingerprint(((HelmChart) tool).imageKeys()).equals(fingerprint);
            }

            /** Returns the chart with the values for one cluster. The tool must be Helm. */
            public HelmChart chartIn(String cluster) {
                return ((HelmChart) tool).in(cluster, image.map(Image::image));
            }
        }

        /**
         * Releases several apps as one.
         *
         * @param members the requests, in the order of the layout
         */
        record Group(GroupLayout layout, List<ReleaseSpec> members) implements Change {

            public Group {
                members = List.copyOf(members);
            }

            @Override
            public List<String> images() {
                return members.stream()
                        .flatMap(each -> each.change().images().stream())
                        .distinct()
                        .toList();
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                return new Group(
                        layout,
                        members.stream()
                                .map(each -> each.with(each.change().withImages(other)))
                                .toList());
            }

            @Override
            public Optional<Change> code() {
                return Optional.empty();
            }
        }

        /** A different manifest for each cluster, keyed by the cluster's name. */
        record PerCluster(SortedMap<String, Change> changes) implements Change {
            public PerCluster {
                changes = Collections.unmodifiableSortedMap(new TreeMap<>(changes));
            }

            @Override
            public List<String> images() {
                return changes.values().stream()
                        .flatMap(each -> each.images().stream())
                        .distinct()
                        .toList();
            }

            @Override
            public Change withImages(UnaryOperator<String> other) {
                SortedMap<String, Change> replaced = new TreeMap<>(changes);
                replaced.replaceAll((cluster, change) -> change.withImages(other));
                return new PerCluster(replaced);
            }

            @Override
            public Change in(String cluster) {
                return Objects.requireNonNull(changes.get(cluster), () -> "no manifest was read for " + cluster);
            }
        }

        /**
         * New configuration.
         *
         * @param code an accompanying image or manifest; if empty, only the configuration of the running version
         *     changes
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
            public Change in(String cluster) {
                return new Configured(code.map(each -> each.in(cluster)), files);
            }

            @Override
            public Optional<Configuration> config() {
                return Optional.of(files);
            }
        }

        /**
         * Patches the running pod template.
         *
         * @param rest an image or configuration that is released together with the patch; if empty, the image and the
         *     configuration stay unchanged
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
         * @param to a revision number or an image; if empty, the previous version
         * @param version the resolved target for all clusters. It is empty if an earlier version of this program
         *     started the release. In that case each cluster rolls back to its newest revision other than the current
         *     one
         */
        record Earlier(Optional<String> to, Optional<RollbackTarget> version) implements Change {
            /** Creates a request whose target is not resolved yet. */
            public Earlier(Optional<String> to) {
                this(to, Optional.empty());
            }

            /** Returns a copy with the resolved target. */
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
        /** Uses {@link #SURGE} if the app has an autoscaler, and {@link #REPLACE} otherwise. */
        AUTO,
        /**
         * The stable Deployment is scaled down as the canary is scaled up. An autoscaler is paused for the whole
         * release.
         */
        REPLACE,
        /**
         * The canary pods run in addition to the stable pods, which are removed at the end of the release. The
         * autoscaler stays active until then.
         */
        SURGE,
        /**
         * Like {@link #AUTO}, but a Deployment that cannot run two versions is accepted. All its pods are stopped
         * before its new pods start.
         */
        RECREATE;

        /** Whether the release chooses between {@link #SURGE} and {@link #REPLACE}. */
        public boolean isAutomatic() {
            return this == AUTO || this == RECREATE;
        }
    }

    /** The reaction to a failure. */
    public enum OnFailure {
        ROLLBACK,
        PAUSE,
        /** Roll back the failed cluster and continue with the next cluster. */
        CONTINUE
    }
}
