package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmOwnership;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.NewTemplate;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks whether Helm can upgrade, install or roll back a release in one cluster, and computes the {@link Journal}. */
record HelmPreflight(HeldPreflight held) {

    /** Returns an empty workload that stands for an app whose chart has not been installed or rendered yet. */
    static ObjectNode notRendered(ReleaseSpec spec) {
        ObjectNode empty = Json.createObjectNode()
                .put("apiVersion", spec.kind().apiVersion())
                .put("kind", spec.kind().kind());
        empty.withObjectProperty("metadata").put("name", spec.app()).put("namespace", spec.namespace());
        empty.withObject("/spec/selector");
        empty.withObject("/spec/template/spec");
        return empty;
    }

    private ReleaseSpec spec() {
        return held.app().spec();
    }

    private Cluster cluster() {
        return held.app().member().cluster();
    }

    private HasMetadata stable() {
        return held.objects().stable();
    }

    CompletableFuture<PreflightResult> upgrade(ReleaseSpec.Change.Delegated change) {
        HelmChart chart = change.chartIn(cluster().name());
        return HelmHistory.read(cluster(), spec().namespace(), chart.release()).thenCompose(history -> historyProblem(
                        history, chart.release())
                .map(problem -> refused(List.of(problem)))
                .orElseGet(() -> history.render(held.app().deployer(), cluster().name(), spec().namespace(), chart)
                        .thenCompose(rendered -> compare(history, rendered)
                                .thenCompose(compared -> upgrade(change, history, rendered, compared)))));
    }

    private Optional<String> historyProblem(HelmHistory history, String release) {
        Optional<HelmHistory.Entry> pending = history.latest().filter(HelmHistory.Entry::isPending);
        if (pending.isPresent()) {
            return Optional.of("Helm release " + release + " is at " + pending.get()
                    + ". Wait for that operation to end. If it was interrupted, run 'helm rollback'");
        }
        boolean exists = held.sibling(spec().app()).isPresent();
        if (exists ? !KeptObject.belongsTo(release, stable()) : history.latest().isPresent()) {
            return Optional.of(
                    "Helm release " + release + " has no running "
                            + spec().workload().kind().title() + " named " + spec().app()
                            + ". Set 'app' to the release's main workload, and the key \"release\" of 'helm' to the name that 'helm list' shows");
        }
        return history.deployed().isEmpty() && !Workloads.isBeingInstalled(stable())
                ? Optional.of("Helm release " + release + " has no deployed revision in the Secrets of namespace "
                        + spec().namespace()
                        + ". Repair it with a plain 'helm upgrade', and use Helm's default storage driver")
                : Optional.empty();
    }

    private CompletableFuture<ChartComparison> compare(HelmHistory history, HelmRevision wanted) {
        List<HasMetadata> deployed =
                history.deployed().map(entry -> entry.content().objects()).orElse(List.of());
        return ChartComparison.of(
                cluster(),
                spec(),
                held.app().strategies(),
                new ChartChanges(spec().namespace(), deployed, wanted.objects()));
    }

    private CompletableFuture<PreflightResult> upgrade(
            ReleaseSpec.Change.Delegated change, HelmHistory history, HelmRevision rendered, ChartComparison compared) {
        if (!change.isRenderedBy(rendered) || compared.app(spec()).isEmpty()) {
            return refused(
                    List.of(
                            "the chart or its values have changed since the step started. Restore them, or start a new release"));
        }
        boolean installs = Workloads.isBeingInstalled(stable());
        if (!installs
                && !Workloads.paused(stable())
                && compared.isUnchanged()
                && history.latest()
                        .filter(entry -> entry.isDeployed() && entry.content().hasInputsOf(rendered))
                        .isPresent()) {
            return CompletableFuture.completedFuture(held.done());
        }
        ObjectPlanner.Planned own = compared.app(spec()).orElseThrow();
        PodTemplateSpec predicted = WorkloadFields.template(own.predicted());
        boolean createsNamespace = installs && own.lacksNamespace();
        List<String> problems =
                new ArrayList<>(createsNamespace ? compared.changes().problems() : compared.problems());
        problems.addAll(installs ? List.of() : updateProblems(compared, own, change.acceptsSharedConfig()));
        change.images().stream()
                .filter(image -> !PodImages.includes(predicted, image))
                .forEach(
                        image -> problems.add(
                                "the chart gives " + Workloads.named(stable()) + " "
                                        + String.join(", ", PodImages.of(predicted)) + " instead of " + image
                                        + ". Pass the image to the chart, for example with set: ['image.repository': '{repository}', 'image.tag': '{tag}']"));
        HelmChart chart = change.chartIn(cluster().name());
        if (createsNamespace) {
            return checkNamespace(chart, rendered, predicted, problems);
        }
        if (!problems.isEmpty()) {
            return refused(problems);
        }
        HelmPlan plan = plan(chart.release(), chart.kubeContext(), 0, history, rendered, compared);
        PodTemplateSpec running = WorkloadFields.template(stable());
        Function<PodTemplateSpec, Delegation> delegation = template -> new Delegation(
                DeployTool.Type.HELM,
                chart.timeout().toSeconds(),
                change.fingerprint(),
                change.request(),
                "",
                installs ? template : running,
                template,
                false,
                !compared.sharedConfig().isEmpty(),
                plan);
        return installs
                ? install(own, compared, delegation.apply(predicted))
                : check(
                        RevisionHistory.isSameVersion(predicted, running)
                                ? NewTemplate.marked(predicted, change.fingerprint())
                                : predicted,
                        compared,
                        delegation);
    }

    /** The app's own pods are replaced even if the chart does not change them. */
    private static List<String> updateProblems(
            ChartComparison compared, ObjectPlanner.Planned own, boolean acceptsSharedConfig) {
        return Stream.of(
                        compared.harms(acceptsSharedConfig).stream(),
                        ManifestRules.newDaemonSets(compared.planned()).stream(),
                        compared.conflict(own).stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /**
     * Helm must be able to adopt a Namespace that the chart contains. Otherwise the namespace gets the label that
     * {@code helm --create-namespace} sets.
     */
    private CompletableFuture<PreflightResult> checkNamespace(
            HelmChart chart, HelmRevision rendered, PodTemplateSpec template, List<String> problems) {
        NamespacePreflight namespace = new NamespacePreflight(held.app());
        ObjectNode plain = Json.createObjectNode();
        plain.withObject("/metadata/labels").put("name", spec().namespace());
        return namespace.check(
                namespace
                        .declaredIn(rendered.objects())
                        .map(own -> HelmOwnership.of(own, chart.release(), spec().namespace()))
                        .orElse(plain),
                template,
                problems);
    }

    private CompletableFuture<PreflightResult> check(
            PodTemplateSpec template, ChartComparison compared, Function<PodTemplateSpec, Delegation> delegation) {

        return held.check(template, compared.followers(spec()), compared.applied(), delegation)
                .thenApply(result -> result instanceof PreflightResult.Ready ready
                        ? ready.with(ready.journal(), compared.sharedConfig())
                        : result);
    }

    /** The release needs a Deployment for its lock, so it creates one without pods. Helm adopts it by its metadata. */
    private CompletableFuture<PreflightResult> install(
            ObjectPlanner.Planned own, ChartComparison compared, Delegation delegation) {
        HelmPlan plan = delegation.helmPlan().orElseThrow();
        ObjectNode content = HelmOwnership.of(own.change().after(), plan.release(), spec().namespace());
        ObjectChange workload = own.live()
                .map(live -> plan.fromRevision() == 0 ? replacement(own) : ObjectChange.none(live))
                .orElseGet(() -> new ObjectChange(Json.createObjectNode(), content, content));
        Journal journal = new Journal(Journal.NO_REVISION, workload, List.of(), List.of(), delegation);
        HasMetadata wanted =
                WorkloadFields.withReplicas(own.predicted(), Math.max(1, Workloads.replicas(own.predicted())));
        return held.app()
                .evaluateInstall(held.objects().after(compared.applied(), delegation.newTemplate()), wanted)
                .thenApply(result -> result instanceof PreflightResult.Ready ready
                        ? ready.with(Optional.of(journal), List.of())
                        : result);
    }

    /** Helm has never applied the Deployment of the failed installation, and so would remove none of its fields. */
    private static ObjectChange replacement(ObjectPlanner.Planned own) {
        ObjectNode content = own.change().admitted().deepCopy();
        content.withObjectProperty("spec").set("replicas", own.change().before().at("/spec/replicas"));
        return new ObjectChange(own.change().before(), content, content);
    }

    /**
     * Plans a {@code rollback} step to the revision that a release has replaced.
     *
     * @param undone the oldest release that is undone
     * @param target the app's pod template in that revision
     */
    CompletableFuture<PreflightResult> rollback(Delegation undone, PodTemplateSpec target) {
        HelmPlan earlier = undone.helmPlan().orElseThrow();
        return HelmHistory.read(cluster(), spec().namespace(), earlier.release())
                .thenCompose(history -> {
                    Optional<HelmRevision> wanted =
                            history.revision(earlier.fromRevision()).map(HelmHistory.Entry::content);
                    Optional<String> problem = wanted.isEmpty()
                            ? Optional.of("Helm no longer has revision " + earlier.fromRevision())
                            : historyProblem(history, earlier.release());
                    return problem.map(reason -> refused(List.of(reason)))
                            .orElseGet(() -> compare(history, wanted.get()).thenCompose(compared -> {
                                List<String> problems = Stream.concat(
                                                compared.problems().stream(), compared.harms(true).stream())
                                        .toList();
                                HelmPlan plan = plan(
                                        earlier.release(),
                                        earlier.kubeContext(),
                                        earlier.fromRevision(),
                                        history,
                                        wanted.get(),
                                        compared);
                                return !problems.isEmpty()
                                        ? refused(problems)
                                        : check(
                                                target,
                                                compared,
                                                template -> new Delegation(
                                                        DeployTool.Type.HELM,
                                                        undone.timeoutSeconds(),
                                                        "",
                                                        "",
                                                        "",
                                                        WorkloadFields.template(stable()),
                                                        template,
                                                        false,
                                                        !compared.sharedConfig().isEmpty(),
                                                        plan));
                            }));
                });
    }

    private static HelmPlan plan(
            String release,
            String context,
            int toRevision,
            HelmHistory history,
            HelmRevision wanted,
            ChartComparison compared) {
        int from = history.deployed().map(HelmHistory.Entry::number).orElse(0);
        int last = history.latest().map(HelmHistory.Entry::number).orElse(0);
        String operation = toRevision > 0 ? "rollback" : last == 0 ? "install" : "upgrade";
        String subject = "Helm release " + release;
        List<String> diff = new ArrayList<>(List.of(subject + ": " + operation
                + history.deployed()
                        .map(entry -> " from revision " + from + " ("
                                + entry.content().chart() + ") to ")
                        .orElse(" ")
                + (toRevision > 0 ? "revision " + toRevision + " (" + wanted.chart() + ")" : wanted.chart())));
        Stream.of("pre-" + operation, "post-" + operation)
                .filter(event -> !wanted.hooks(event).isEmpty())
                .forEach(event -> diff.add(subject + ": these " + event
                        + " hooks run in each cluster before its first batch, and are never undone: "
                        + String.join(", ", wanted.hooks(event))));
        diff.addAll(compared.diff());
        Map<String, String> overwritten = new TreeMap<>(compared.overwritten());
        overwritten.put(subject, Integer.toString(last));
        ChartChanges changes = compared.changes();
        return new HelmPlan(
                release,
                context,
                from,
                last,
                toRevision,
                changes.kept(changes.dropped()),
                from == 0 ? List.of() : changes.kept(changes.created()),
                diff,
                overwritten);
    }

    private CompletableFuture<PreflightResult> refused(List<String> problems) {
        return CompletableFuture.completedFuture(held.refused(problems));
    }
}
