package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSelection;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.ToolStep;
import io.jenkins.plugins.greyrelease.release.preflight.ManagingTool;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.disruption.NodeMaintenanceArgs;
import io.jenkins.plugins.greyrelease.step.environment.TestEnvironmentArgs;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The simulated clusters of a rehearsal. All workloads are started before the pipeline starts.
 *
 * @param remarks human-readable notes on objects that were generated or skipped
 * @param assumed descriptions of objects that pods need but that are missing from the manifests
 * @param found the requirements of the Jenkinsfile, including those of its charts
 */
public record ClusterSetup(
        SimulatedFleet fleet,
        List<String> remarks,
        List<String> assumed,
        Discovery.Found found,
        SimulatedCharts charts) {
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(15);
    private static final String ONLY_CLUSTER = "cluster-1";

    /**
     * Builds the clusters and waits until all workloads are running. If there is no fleet, the cluster names come from
     * the pipeline's steps. If there are no manifests, an app is generated for each release.
     *
     * @param kubernetes the version of all clusters; if empty, each cluster has the version that the fleet gives it
     */
    public static ClusterSetup create(
            Optional<FleetSpec> fleet,
            Optional<KubernetesVersion> kubernetes,
            Optional<Manifests> manifests,
            Discovery.Found found,
            VirtualTime time,
            RandomGenerator random) {
        List<String> remarks = new ArrayList<>();
        List<ClusterSpec> specs = fleet.map(FleetSpec::clusters).orElseGet(() -> named(found, remarks)).stream()
                .map(spec -> kubernetes.map(spec::simulating).orElse(spec))
                .toList();
        SimulatedFleet simulated = new SimulatedFleet(specs, time, random);
        SimulatedCharts charts = new SimulatedCharts(manifests);
        List<ExpectedRelease> releases = withCharts(simulated, specs, found.releases(), charts);
        prepareNodes(simulated, specs, found.drained(), time, remarks);
        HotNodes hotNodes = new HotNodes(simulated, found.rebalanced(), clusters -> selected(specs, clusters));
        hotNodes.addMissing(remarks);
        releases.forEach(release -> labelNodes(simulated, specs, release, remarks));
        List<String> assumed = new ArrayList<>();
        manifests.ifPresentOrElse(
                all -> {
                    AssumedObjects objects = AssumedObjects.of(all, releases);
                    simulated.clusters().forEach(cluster -> {
                        objects.createIn(cluster);
                        cluster.apply(all);
                    });
                    remarks.addAll(all.remarks());
                    assumed.addAll(createInitialObjects(
                            simulated,
                            specs,
                            releases.stream()
                                    .filter(each -> each.chart().isPresent())
                                    .toList(),
                            charts,
                            remarks));
                    assumed.addAll(objects.names());
                    assumed.addAll(assumeGateways(simulated));
                },
                () -> assumed.addAll(generateAll(simulated, specs, found.with(releases), charts, time, remarks)));
        found.environments().forEach(step -> prepareBase(simulated, specs, step, manifests, remarks));
        releases.forEach(release -> markGitopsApp(simulated, specs, release));
        simulated.clusters().forEach(SteadyLoad::on);
        if (!simulated.settle(time, SETTLE_TIMEOUT)) {
            remarks.add("some workloads were not ready when the pipeline started: " + unsettled(simulated));
        }
        hotNodes.overload(time, remarks);
        if (!assumed.isEmpty()) {
            remarks.add("these objects are missing from the manifests and are assumed to exist in the clusters: "
                    + String.join(", ", assumed));
        }
        return new ClusterSetup(simulated, List.copyOf(remarks), List.copyOf(assumed), found.with(releases), charts);
    }

    /** Generates the apps of a pipeline that has no manifests, and returns the names of the assumed objects. */
    private static List<String> generateAll(
            SimulatedFleet simulated,
            List<ClusterSpec> specs,
            Discovery.Found found,
            SimulatedCharts charts,
            VirtualTime time,
            List<String> remarks) {
        List<ExpectedRelease> releases = found.releases();
        AssumedObjects objects = AssumedObjects.of(new Manifests(List.of(), List.of(), List.of()), releases);
        List<String> assumed = new ArrayList<>(objects.names());
        assumed.addAll(createInitialObjects(simulated, specs, releases, charts, remarks));
        generateApps(simulated, specs, withoutApp(simulated, specs, releases), time, remarks);
        releases.forEach(release -> generateWorkloads(simulated, specs, release));
        generateMovedApps(simulated, specs, found.moved(), remarks);
        simulated.clusters().forEach(objects::createIn);
        return assumed;
    }

    private static void prepareBase(
            SimulatedFleet simulated,
            List<ClusterSpec> specs,
            TestEnvironmentArgs step,
            Optional<Manifests> manifests,
            List<String> remarks) {
        selected(specs, step.clusters())
                .forEach(spec ->
                        EnvironmentBases.prepare(simulated.cluster(spec.name()).server(), step, manifests, remarks));
    }

    /** Replaces the release of a chart with one entry for each cluster, because the values can differ by cluster. */
    private static List<ExpectedRelease> withCharts(
            SimulatedFleet fleet, List<ClusterSpec> specs, List<ExpectedRelease> releases, SimulatedCharts charts) {
        return releases.stream()
                .flatMap(release -> release.chart().isEmpty()
                        ? Stream.of(release)
                        : selected(specs, release.clusters()).stream()
                                .map(spec -> charts.expectedIn(
                                        fleet.cluster(spec.name()).server(), release)))
                .toList();
    }

    private static List<String> assumeGateways(SimulatedFleet fleet) {
        return fleet.clusters().stream()
                .flatMap(cluster -> AssumedGateways.fill(cluster).stream())
                .distinct()
                .toList();
    }

    /**
     * Creates the earlier version of each app whose release has all of the app's objects.
     *
     * @return descriptions of the gateways that the routes of these apps need
     */
    private static List<String> createInitialObjects(
            SimulatedFleet fleet,
            List<ClusterSpec> specs,
            List<ExpectedRelease> releases,
            SimulatedCharts charts,
            List<String> remarks) {
        Set<String> apps = new TreeSet<>();
        for (ExpectedRelease release : releases) {
            InitialObjects initial = release.initial();
            for (ClusterSpec spec : selected(specs, release.clusters())) {
                SimulatedCluster cluster = fleet.cluster(spec.name());
                if (initial.objects().isEmpty() || !initial.isFor(spec.name())) {
                    continue;
                }
                boolean wasMissing = !app(release).isIn(cluster.server());
                if (release.chart().isPresent()) {
                    charts.install(cluster.server(), release);
                } else if (wasMissing) {
                    initial.createIn(cluster);
                }
                if (wasMissing && app(release).isIn(cluster.server())) {
                    GeneratedRoutes.create(cluster.server(), app(release), release.routes());
                    apps.add(release.app());
                }
            }
        }
        if (apps.isEmpty()) {
            return List.of();
        }
        remarks.add("the clusters start with the objects that the pipeline releases for " + String.join(", ", apps)
                + ", at the image tag 'before'");
        return assumeGateways(fleet);
    }

    private static List<ClusterSpec> named(Discovery.Found found, List<String> remarks) {
        List<String> names = Stream.concat(
                        found.releases().stream()
                                .flatMap(release -> release.clusters().isEmpty()
                                        ? release.initial().cluster().stream()
                                        : release.clusters().stream()),
                        found.clusters().stream())
                .filter(name -> !name.contains(":"))
                .distinct()
                .toList();
        List<String> generated = names.isEmpty() ? List.of(ONLY_CLUSTER) : names;
        remarks.add("no fleet was specified. Simulating these clusters: " + String.join(", ", generated));
        return FleetSpec.simulated(generated).clusters().stream()
                .map(spec ->
                        found.environments().isEmpty() ? spec : spec.withTestEnvironments(EnvironmentsSpec.DEFAULT))
                .toList();
    }

    private static void prepareNodes(
            SimulatedFleet fleet,
            List<ClusterSpec> specs,
            List<NodeMaintenanceArgs> drains,
            VirtualTime time,
            List<String> remarks) {
        drains.forEach(drain -> generateNodes(fleet, specs, drain, remarks));
        drains.stream()
                .filter(drain -> drain.reboots().orElse(false))
                .flatMap(drain -> selected(specs, drain.clusters()).stream())
                .distinct()
                .forEach(spec -> RebootedNodes.in(fleet.cluster(spec.name()), time));
    }

    private static void labelNodes(
            SimulatedFleet fleet, List<ClusterSpec> specs, ExpectedRelease release, List<String> remarks) {
        for (ClusterSpec spec : selected(specs, release.clusters())) {
            GeneratedNodes.label(fleet.cluster(spec.name()), spec.simulate(), release.workload())
                    .forEach(remark -> remarks.add(spec.name() + ": " + remark));
        }
    }

    private static void generateNodes(
            SimulatedFleet fleet, List<ClusterSpec> specs, NodeMaintenanceArgs drain, List<String> remarks) {
        for (ClusterSpec spec : selected(specs, drain.clusters())) {
            List<String> added = GeneratedNodes.add(fleet.cluster(spec.name()), spec.simulate(), drain.nodes());
            if (!added.isEmpty()) {
                remarks.add("the nodes that nodeMaintenance selects do not exist in " + spec.name()
                        + ". Simulating these nodes: " + String.join(", ", added));
            }
        }
    }

    /** Returns the releases whose app is still missing in one of their clusters. */
    private static List<ExpectedRelease> withoutApp(
            SimulatedFleet fleet, List<ClusterSpec> specs, List<ExpectedRelease> releases) {
        return releases.stream()
                .filter(release -> selected(specs, release.clusters()).stream()
                        .map(ClusterSpec::name)
                        .filter(release.initial()::isFor)
                        .anyMatch(name -> !app(release).isIn(fleet.cluster(name).server())))
                .toList();
    }

    private static void generateApps(
            SimulatedFleet fleet,
            List<ClusterSpec> specs,
            List<ExpectedRelease> releases,
            VirtualTime time,
            List<String> remarks) {
        Map<String, GeneratedApp> needEarlierVersion = new LinkedHashMap<>();
        for (ExpectedRelease release : releases) {
            for (ClusterSpec spec : selected(specs, release.clusters())) {
                GeneratedApp app = app(release);
                SimulatedCluster cluster = fleet.cluster(spec.name());
                if (release.initial().isFor(spec.name()) && !app.isIn(cluster.server())) {
                    app.createIn(cluster.server());
                    GeneratedRoutes.create(cluster.server(), app, release.routes());
                    if (release.rollsBack()) {
                        needEarlierVersion.put(spec.name() + "/" + app.namespace() + "/" + app.name(), app);
                    }
                }
            }
        }
        if (!needEarlierVersion.isEmpty()) {
            // A rollback needs an earlier revision, so update the app once to create a revision history.
            fleet.settle(time, SETTLE_TIMEOUT);
            needEarlierVersion.forEach((key, app) ->
                    app.moveTo(fleet.cluster(key.substring(0, key.indexOf('/'))).server(), app.name() + ":current"));
        }
        Map<Boolean, String> names = releases.stream()
                .map(each -> new AppName(each.workload().kind(), each.app()))
                .distinct()
                .collect(Collectors.partitioningBy(
                        app -> app.kind() == WorkloadKind.DAEMON_SET,
                        Collectors.mapping(AppName::toString, Collectors.joining(", "))));
        if (!names.get(false).isEmpty()) {
            remarks.add("no manifests were specified. Simulating " + GeneratedApp.PODS
                    + " pods, a Service and a PodDisruptionBudget in each cluster for " + names.get(false));
        }
        if (!names.get(true).isEmpty()) {
            remarks.add("no manifests were specified. Simulating one pod on each node for " + names.get(true));
        }
    }

    /**
     * Generates every app that a failover step refers to. If the failover steps name a namespace but no app in it, one
     * default app is generated in that namespace.
     */
    private static void generateMovedApps(
            SimulatedFleet fleet, List<ClusterSpec> specs, List<ClusterFailoverArgs> moves, List<String> remarks) {
        Set<String> named = new TreeSet<>();
        moves.forEach(move -> named.addAll(move.apps()));
        Set<String> generated = new TreeSet<>();
        for (ClusterFailoverArgs move : moves) {
            for (ClusterSpec spec : selected(specs, move.clusters())) {
                for (String namespace : move.namespaces()) {
                    // A failover step rejects a namespace that has no workloads.
                    boolean hasNamed =
                            named.stream().anyMatch(name -> !name.contains("/") || name.startsWith(namespace + "/"));
                    for (String name : hasNamed ? named : Set.of("app")) {
                        generateMovedApps(fleet.cluster(spec.name()).server(), namespace, name, generated);
                    }
                }
            }
        }
        if (!generated.isEmpty()) {
            remarks.add("no manifests were specified. Simulating " + GeneratedApp.PODS + " pods in each cluster for "
                    + String.join(", ", generated));
        }
    }

    /** @param name the name of a Deployment, optionally as {@code namespace/name} */
    private static void generateMovedApps(ApiServer server, String namespace, String name, Set<String> generated) {
        String app = name.substring(name.indexOf('/') + 1);
        GeneratedApp generatedApp = new GeneratedApp(namespace, app, app, app + ":before");
        if ((app.equals(name) || name.startsWith(namespace + "/")) && !generatedApp.isIn(server)) {
            generatedApp.createIn(server);
            generated.add(namespace + "/" + app);
        }
    }

    /** Generates the other Deployments that a script changes. They run the app's image. */
    private static void generateWorkloads(SimulatedFleet fleet, List<ClusterSpec> specs, ExpectedRelease release) {
        for (String name : release.tool().map(ToolStep::workloads).orElse(List.of())) {
            GeneratedApp workload = new GeneratedApp(
                    release.namespace(), name, name, app(release).image());
            selected(specs, release.clusters()).stream()
                    .map(spec -> fleet.cluster(spec.name()).server())
                    .filter(server -> !workload.isIn(server))
                    .forEach(workload::createIn);
        }
    }

    /** Adds the annotation of a GitOps controller, so that other steps reject the app as they would in a real run. */
    private static void markGitopsApp(SimulatedFleet fleet, List<ClusterSpec> specs, ExpectedRelease release) {
        if (release.tool()
                .filter(step -> step.tool().type() == DeployTool.Type.GITOPS)
                .isEmpty()) {
            return;
        }
        for (ClusterSpec spec : selected(specs, release.clusters())) {
            ApiServer server = fleet.cluster(spec.name()).server();
            server.find(Kind.DEPLOYMENT, release.namespace(), release.app())
                    .filter(app -> ManagingTool.of(app)
                            .filter(ManagingTool::reconciles)
                            .isEmpty())
                    .ifPresent(app -> server.update(
                            SimulatedCluster.OWNER,
                            Kind.DEPLOYMENT,
                            app.edit()
                                    .editMetadata()
                                    .addToAnnotations("argocd.argoproj.io/tracking-id", release.key())
                                    .endMetadata()
                                    .build()));
        }
    }

    /** Returns an empty list for an invalid selection. The step itself reports the error. */
    private static List<ClusterSpec> selected(List<ClusterSpec> specs, List<String> clusters) {
        Problems problems = new Problems();
        List<ClusterSpec> selected = ClusterSelection.of(specs, clusters, problems);
        return problems.isEmpty() ? selected : List.of();
    }

    private static GeneratedApp app(ExpectedRelease release) {
        String image = release.newImages().stream()
                .findFirst()
                .map(GeneratedApp::imageBefore)
                .orElse(release.app() + ":before");
        String container = release.manifest()
                .map(workload -> WorkloadFields.template(workload)
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getName())
                .or(release::container)
                .orElse(release.app());
        return new GeneratedApp(
                release.workload().kind(),
                release.namespace(),
                release.app(),
                container,
                image,
                release.requiredConfigMap());
    }

    private static String unsettled(SimulatedFleet fleet) {
        return fleet.clusters().stream()
                .flatMap(cluster -> cluster.unsettled().stream().map(name -> name + " in " + cluster.name()))
                .collect(Collectors.joining(", "));
    }
}
