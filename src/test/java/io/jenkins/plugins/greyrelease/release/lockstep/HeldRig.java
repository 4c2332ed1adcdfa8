package io.jenkins.plugins.greyrelease.release.lockstep;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.deploy.HelmTarget;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedApply;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedDeployer;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedHelm;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.preflight.ChartChanges;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.TemplateDiff;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The shop of {@link ManifestsRig}, deployed by a simulated Helm, script or GitOps controller. */
final class HeldRig implements Deployer {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final ManifestsRig shop;
    final Rig rig;
    final DeployTool.Type tool;

    /** The commands that have started, such as {@code gd9-a apply}. */
    final List<String> commands = new ArrayList<>();

    /** Replaces the next execution of a command. */
    final Map<String, Supplier<CompletableFuture<Void>>> once = new HashMap<>();

    boolean hasAgent = true;
    boolean sharesGitPath;
    boolean installs;
    boolean acceptsSharedConfig;
    Duration syncDelay = Duration.ofSeconds(20);

    private final SimulatedDeployer deployer;
    private final Map<String, List<String>> applied = new TreeMap<>();
    private List<String> oldFiles;
    private int renderings;

    HeldRig(long seed, DeployTool.Type tool, String... clusters) {
        this.shop = new ManifestsRig(seed, clusters);
        this.rig = shop.rig;
        this.tool = tool;
        this.deployer = new SimulatedDeployer(rig.time, rig.servers::get, (target, chart) -> render(), this::runScript);
        rig.deployer = this;
    }

    /** Deploys the files as the old version. */
    HeldRig install() {
        oldFiles = List.copyOf(shop.files.values());
        for (String cluster : rig.servers.keySet()) {
            if (tool == DeployTool.Type.HELM) {
                helm(cluster).upgrade(render());
            } else {
                apply(cluster, oldFiles);
            }
        }
        shop.installIn(Set.of());
        if (tool == DeployTool.Type.GITOPS) {
            selfHeal();
        }
        return this;
    }

    private void selfHeal() {
        rig.servers.keySet().forEach(cluster -> apply(cluster, applied.get(cluster)));
        rig.time.after(Duration.ofSeconds(7), this::selfHeal);
    }

    /** Changes both Deployments, and replaces their ConfigMap with one of another name. */
    HeldRig toVersion2() {
        shop.files.remove("configmap/settings-1");
        shop.put(ManifestsRig.configMap("settings-2", "level: debug"));
        shop.files.replaceAll((name, yaml) -> yaml.replace(":v1'", ":v2'").replace("settings-1", "settings-2"));
        return this;
    }

    HeldRig replace(String object, String text, String replacement) {
        assertThat(shop.files.get(object)).contains(text);
        shop.files.compute(object, (name, yaml) -> yaml.replace(text, replacement));
        return this;
    }

    SimulatedHelm helm(String cluster) {
        return new SimulatedHelm(rig.servers.get(cluster), Rig.NS, "cart");
    }

    /** The word RANDOM gets another value in each rendering. */
    HelmRevision render() {
        String text = "---\n" + String.join("\n---\n", shop.files.values());
        ObjectNode json = Json.createObjectNode()
                .put("namespace", Rig.NS)
                .put("manifest", text.replace("RANDOM", "random-" + renderings++));
        json.withObject("/chart/metadata").put("name", "shop").put("version", "1.0.0");
        json.withArray("/chart/templates").addObject().put("name", "all.yaml").put("data", text);
        return new HelmRevision(json);
    }

    Specs specs() {
        boolean commits = tool == DeployTool.Type.GITOPS;
        DeployTool chosen = tool == DeployTool.Type.HELM
                ? new HelmChart("cart", "charts/shop", "", "", List.of(), Map.of(), Map.of(), false, "", TIMEOUT)
                : new DeployScripts(tool, "apply", "undo", List.of("worker"), TIMEOUT);
        return rig.specs("cart", Rig.pods(1), new BatchSize.Percent(50), Rig.rest())
                .capacity(commits ? ReleaseSpec.Capacity.SURGE : ReleaseSpec.Capacity.AUTO)
                .progressDeadline(Duration.ofMinutes(2))
                .change(new ReleaseSpec.Change.Delegated(
                        chosen,
                        render().fingerprint(List.of()),
                        rig.ids().next(8),
                        Optional.of(new ReleaseSpec.Change.Image(Optional.empty(), "cart:v2"))
                                .filter(image -> commits),
                        acceptsSharedConfig,
                        installs));
    }

    ReleaseResult release() {
        return shop.run(specs());
    }

    /** Runs an action during the first check of this batch, and then returns the verdict. */
    void atCheck(String cluster, int batch, boolean passes, Runnable action) {
        AtomicBoolean done = new AtomicBoolean();
        rig.judge = report -> {
            boolean isDue = report.batch() == batch
                    && report.places().get(0).cluster().equals(cluster)
                    && !done.getAndSet(true);
            if (isDue) {
                action.run();
            }
            return CompletableFuture.completedFuture(
                    isDue && !passes ? new ReleaseHooks.Verdict.Rejected("errors") : new ReleaseHooks.Verdict.Passed());
        };
    }

    void runScript(String script, Map<String, String> variables) {
        List<String> files = script.equals("undo") ? oldFiles : List.copyOf(shop.files.values());
        String cluster = variables.get("GREY_CLUSTER");
        if (tool == DeployTool.Type.DEPLOY) {
            apply(cluster, files);
        } else {
            (sharesGitPath ? rig.servers.keySet() : Set.of(cluster))
                    .forEach(each -> rig.time.after(syncDelay, () -> apply(each, files)));
        }
    }

    private void apply(String cluster, List<String> files) {
        List<HasMetadata> objects = files.stream().map(ManifestsRig::parse).toList();
        ChartChanges changes = new ChartChanges(
                Rig.NS,
                applied.getOrDefault(cluster, List.of()).stream()
                        .map(ManifestsRig::parse)
                        .toList(),
                objects);
        objects.forEach(each ->
                new SimulatedApply(rig.servers.get(cluster)).apply(changes.previous(each), ObjectContent.of(each)));
        applied.put(cluster, files);
    }

    private CompletableFuture<Void> run(String command, Supplier<CompletableFuture<Void>> normal) {
        if (!hasAgent) {
            return CompletableFuture.failedFuture(DeployException.failed("the agent is offline"));
        }
        commands.add(command);
        return Futures.attempt(Objects.requireNonNullElse(once.remove(command), normal));
    }

    @Override
    public CompletableFuture<HelmRevision> render(HelmTarget target, HelmChart chart) {
        return hasAgent
                ? deployer.render(target, chart)
                : CompletableFuture.failedFuture(DeployException.failed("the agent is offline"));
    }

    @Override
    public CompletableFuture<Void> upgrade(
            HelmTarget target, HelmChart chart, String releaseId, BooleanSupplier isWanted) {
        return run(target.cluster() + " apply", () -> deployer.upgrade(target, chart, releaseId, isWanted));
    }

    @Override
    public CompletableFuture<Void> rollback(
            HelmTarget target, int revision, boolean runsHooks, BooleanSupplier isWanted) {
        return run(
                target.cluster() + (runsHooks ? " undo" : " repair " + revision),
                () -> deployer.rollback(target, revision, runsHooks, isWanted));
    }

    @Override
    public CompletableFuture<Void> script(
            String script, Map<String, String> variables, Duration timeout, BooleanSupplier isWanted) {
        return run(
                variables.get("GREY_CLUSTER") + " " + script,
                () -> deployer.script(script, variables, timeout, isWanted));
    }

    /** Stores the pending revision of the release in progress, as Helm does before its first hook. */
    void startHelm(String cluster, HelmRevision rendered) {
        helm(cluster)
                .startUpgrade(
                        rendered,
                        Map.of(
                                HelmHistory.RELEASE_LABEL,
                                Workloads.label(rig.stable(cluster, "cart"), ReleaseLabels.RELEASE)));
    }

    /**
     * Asserts that the cluster has exactly the objects of Helm's newest revision, and that this revision is deployed.
     */
    void assertEqualsHelm(String cluster) {
        assertEqualsHelm(cluster, true);
    }

    /** @param isSwept false to tolerate objects that the release still protects from deletion */
    void assertEqualsHelm(String cluster, boolean isSwept) {
        HelmHistory.Entry latest = helm(cluster).history().latest().orElseThrow();
        assertThat(latest.status()).as(rig::tail).isEqualTo("deployed");
        List<HasMetadata> objects = latest.content().objects();
        Map<String, String> state = shop.state(cluster);
        state.keySet()
                .removeIf(name -> name.contains("neighbour") || name.contains("sh.helm") || name.contains("/data-db-"));
        state.entrySet()
                .removeIf(each -> !isSwept
                        && each.getValue().contains(ReleaseLabels.KEPT)
                        && objects.stream().map(Workloads::named).noneMatch(each.getKey()::equals));
        assertThat(state.keySet())
                .as(rig::tail)
                .containsExactlyInAnyOrderElementsOf(
                        objects.stream().map(Workloads::named).toList());
        assertThat(state.values()).noneMatch(text -> isSwept && text.contains("resource-policy"));
        for (HasMetadata object : objects) {
            ObjectNode file = ObjectContent.of(object);
            HasMetadata live = rig.servers.get(cluster).get(ObjectKinds.kindOf(file), Rig.NS, ObjectContent.name(file));
            assertThat(TemplateDiff.fields(ObjectContent.of(live))).containsAllEntriesOf(TemplateDiff.fields(file));
        }
    }

    void assertRuns(String cluster, String version) {
        rig.assertClean(cluster, "cart", "cart:" + version, 4);
        rig.assertClean(cluster, "worker", "worker:" + version, 2);
    }
}
