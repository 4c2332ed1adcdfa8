package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.LimitDefaults;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ManagingTool;
import io.jenkins.plugins.greyrelease.release.preflight.QuotaCheck;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules that can prevent a release from starting, each with its error message. Pure. */
final class PreflightRules {
    /** The Kubernetes default for {@code spec.progressDeadlineSeconds}. */
    private static final int DEFAULT_DEADLINE_SECONDS = 600;

    private PreflightRules() {}

    static void check(
            PreflightObjects objects,
            ReleaseSpec spec,
            PodTemplateSpec template,
            String canaryName,
            Problems problems) {
        workload(objects, problems);
        if (!spec.gitopsHandled()) {
            owner(objects.stable(), problems);
        }
        if (canaryName.length() > NamePatterns.MAX_LABEL_LENGTH) {
            problems.add("the canary would be called " + canaryName + ", " + canaryName.length()
                    + " characters long; names that serve as labels have at most " + NamePatterns.MAX_LABEL_LENGTH
                    + ", so the app's name may have "
                    + (NamePatterns.MAX_LABEL_LENGTH
                            - (canaryName.length() - spec.app().length())));
        }
        if (!Selector.matches(objects.stable().getSpec().getSelector(), podLabels(template))) {
            problems.add("the new template's labels " + podLabels(template) + " do not match the selector "
                    + objects.stable().getSpec().getSelector().getMatchLabels()
                    + " of the Deployment, which cannot be changed; keep those labels");
        }
        SelectorCheck.check(objects, template, problems);
        autoscaling(objects, problems);
    }

    static Autoscalers autoscalers(PreflightObjects objects) {
        return Autoscalers.of(objects.hpas(), objects.scaledObjects(), objects.vpas(), objects.stable());
    }

    static void limits(
            PreflightObjects objects, ReleaseSpec spec, PodTemplateSpec template, Limits limits, Problems problems) {
        SurgeLimits surgeLimits = limits.surgeLimits();
        if (surgeLimits.bothZero(limits.desired())) {
            problems.add("no pod could ever be replaced: maxSurge " + surgeLimits.maxSurge()
                    + (spec.limits().maxSurge().isPresent() ? " is asked for" : " is the Deployment's own")
                    + ", maxUnavailable " + surgeLimits.maxUnavailable()
                    + (spec.limits().maxUnavailable().isPresent() ? " is asked for" : " is the default")
                    + ", and both are no pod of " + limits.desired() + "; write maxUnavailable: 1 or maxSurge: 1");
        } else if (limits.surge()
                && DeploymentLimits.usesOwnMaxUnavailable(spec, objects.stable())
                && !(spec.change() instanceof ReleaseSpec.Change.Earlier)) {
            problems.add("the maxSurge of " + named(objects.stable())
                    + " is 0, but the canary of an autoscaled app, or with capacity: 'surge', runs beside"
                    + " all its pods; write maxSurge: 1 to allow that, or capacity: 'replace'");
        }
        if (limits.surge() && limits.desired() >= limits.maxReplicas()) {
            problems.add("the autoscaler runs the app at its maximum of " + limits.maxReplicas()
                    + " pods, so a canary beside them would exceed it; raise the maximum, release when load is"
                    + " lower, or release with capacity: 'replace', maxSurge: 0 and maxUnavailable: 1");
        }
        deadlines(objects.stable(), spec, limits.minReady(), problems);
        QuotaCheck.check(objects.quotas(), LimitDefaults.fill(template, objects.limitRanges()), limits, problems);
    }

    /**
     * The progress deadlines of the Deployment and of the release must exceed {@code minReadySeconds}. Otherwise they
     * would expire before any pod could become available.
     */
    private static void deadlines(Deployment stable, ReleaseSpec spec, Duration minReady, Problems problems) {
        Integer given = stable.getSpec().getProgressDeadlineSeconds();
        long deadline = given == null ? DEFAULT_DEADLINE_SECONDS : given;
        long seconds = minReady.toSeconds();
        boolean late = minReady.compareTo(spec.timing().progressDeadline()) >= 0;
        String longer = "progressDeadline: '" + Durations.brief(minReady.plusSeconds(DEFAULT_DEADLINE_SECONDS)) + "'";
        if (seconds >= deadline) {
            problems.add("minReadySeconds is " + seconds + " s, and Kubernetes demands less than the"
                    + " Deployment's spec.progressDeadlineSeconds of " + deadline + " s; release with a smaller"
                    + " minReadySeconds, or raise the other: kubectl patch deployment "
                    + stable.getMetadata().getName() + " -n "
                    + stable.getMetadata().getNamespace()
                    + " -p '{\"spec\":{\"progressDeadlineSeconds\":" + (seconds + DEFAULT_DEADLINE_SECONDS) + "}}'"
                    + (late ? " and say " + longer + " for the release" : ""));
        } else if (late) {
            problems.add("pods count only after minReadySeconds of " + seconds + " s, and the release gives them "
                    + spec.timing().progressDeadline().toSeconds() + " s; say " + longer);
        }
    }

    private static void workload(PreflightObjects objects, Problems problems) {
        Deployment stable = objects.stable();
        String app = named(stable);
        var strategy = stable.getSpec().getStrategy();
        if (strategy != null && "Recreate".equals(strategy.getType())) {
            problems.add(app + " has the strategy Recreate, so two versions of it must not run at once, as they do in"
                    + " a release; bring new ones by kubectl apply. If two may run, write RollingUpdate into"
                    + " its manifest, or: kubectl patch " + app + " -n "
                    + stable.getMetadata().getNamespace()
                    + " -p '{\"spec\":{\"strategy\":{\"type\":\"RollingUpdate\"}}}'");
        }
        if (Boolean.TRUE.equals(stable.getSpec().getPaused())) {
            problems.add(app + " is paused by its owner (spec.paused); un-pause it first: kubectl rollout resume " + app
                    + " -n " + stable.getMetadata().getNamespace());
        }
        midRollout(objects).ifPresent(problems::add);
        for (PersistentVolumeClaim claim : objects.claims()) {
            List<String> modes = claim.getSpec().getAccessModes();
            if (modes != null && !modes.contains("ReadWriteMany") && !modes.contains("ReadOnlyMany")) {
                problems.add("the volume " + claim.getMetadata().getName() + " of " + app + " is " + modes
                        + ": pods of two versions on different nodes cannot share it; use one that is ReadWriteMany, or"
                        + " bring new versions by kubectl apply, with the strategy Recreate");
            }
        }
        Map<String, String> labels = podLabels(stable.getSpec().getTemplate());
        for (Deployment other : objects.deployments()) {
            if (!other.getMetadata().getName().equals(stable.getMetadata().getName())
                    && (Selector.matches(other.getSpec().getSelector(), labels)
                            || Selector.matches(
                                    stable.getSpec().getSelector(),
                                    podLabels(other.getSpec().getTemplate())))) {
                problems.add(named(other) + " and " + app + " select each other's pods; " + overlapAdvice(other));
            }
        }
    }

    /** Suggests a fix for another Deployment that selects the app's pods. */
    private static String overlapAdvice(Deployment other) {
        String release = Workloads.label(other, ReleaseLabels.RELEASE);
        String left = "it is the canary of release " + release + ", left behind without its lock";
        if (Workloads.isCanary(other) && Workloads.replicas(other) == 0) {
            return left + ", and has no pods: delete it by kubectl delete " + named(other) + " --namespace "
                    + other.getMetadata().getNamespace();
        }
        return "give them selectors that do not overlap" + (release.isEmpty() ? "" : " (" + left + ")");
    }

    private static Optional<String> midRollout(PreflightObjects objects) {
        Deployment stable = objects.stable();
        Long observedGeneration =
                stable.getStatus() == null ? null : stable.getStatus().getObservedGeneration();
        if (observedGeneration == null
                || observedGeneration < stable.getMetadata().getGeneration()) {
            return Optional.of(
                    "the controller has not seen the last change of " + named(stable) + " yet; try again in a moment");
        }
        int wanted = stable.getSpec().getReplicas();
        int updated =
                Optional.ofNullable(stable.getStatus().getUpdatedReplicas()).orElse(0);
        long active = objects.owned().stream()
                .filter(rs -> rs.getSpec().getReplicas() > 0)
                .count();
        if (active > 1 || updated < wanted) {
            return Optional.of(named(stable) + " is in the middle of a rollout (" + updated + " of " + wanted
                    + " pods have its template, " + active
                    + " ReplicaSets have pods). Wait until it has ended; if it is stuck,"
                    + " take it back: kubectl rollout undo deployment/"
                    + stable.getMetadata().getName() + " -n "
                    + stable.getMetadata().getNamespace());
        }
        return Optional.empty();
    }

    private static void owner(Deployment stable, Problems problems) {
        var labels = Optional.ofNullable(stable.getMetadata().getLabels()).orElse(Map.of());
        String tracker = "Helm".equals(labels.get("app.kubernetes.io/managed-by")) ? "Helm" : null;
        Optional.ofNullable(tracker)
                .or(() -> ManagingTool.of(stable).map(ManagingTool::title))
                .ifPresent(owner -> problems.add(
                        named(stable) + " is managed by " + owner + ", which would undo the release; let the"
                                + " pipeline write the new version back to"
                                + " its source and say gitops: 'handled'"));
    }

    /** A warning if a controller owns the Deployment; otherwise empty. */
    static Optional<String> controlled(Deployment stable) {
        return Workloads.controller(stable.getMetadata())
                .map(owner -> named(stable) + " belongs to " + owner.getKind() + "/"
                        + owner.getName() + ", whose controller may write the old version back: then the release"
                        + " pauses, or what it released is undone. Set the version in " + owner.getKind() + "/"
                        + owner.getName()
                        + " instead, or let the pipeline write it there too and say gitops: 'handled'");
    }

    private static void autoscaling(PreflightObjects objects, Problems problems) {
        if (autoscalers(objects) instanceof Autoscalers.Conflict conflict) {
            conflict.reasons().forEach(problems::add);
        }
    }

    private static String named(Deployment deployment) {
        return "deployment/" + deployment.getMetadata().getName();
    }

    private static Map<String, String> podLabels(PodTemplateSpec template) {
        return template.getMetadata() == null || template.getMetadata().getLabels() == null
                ? Map.of()
                : template.getMetadata().getLabels();
    }
}
