package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.LimitDefaults;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.OwnerRules;
import io.jenkins.plugins.greyrelease.release.preflight.QuotaCheck;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The rules that can prevent a release from starting, each with its error message. This class makes no API calls. */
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
        new RecreatePreflight(objects, spec).problems().forEach(problems::add);
        workload(objects, problems);
        OwnerRules.check(spec, objects.stable(), problems);
        if (canaryName.length() > NamePatterns.MAX_LABEL_LENGTH) {
            problems.add("the canary's name " + canaryName + " would be " + canaryName.length()
                    + " characters long, but names used as label values are limited to " + NamePatterns.MAX_LABEL_LENGTH
                    + ". The app's name must have at most "
                    + (NamePatterns.MAX_LABEL_LENGTH
                            - (canaryName.length() - spec.app().length())) + " characters");
        }
        if (!Selector.matches(objects.stable().getSpec().getSelector(), podLabels(template))) {
            problems.add("the labels " + podLabels(template)
                    + " of the new pod template do not match the Deployment's immutable selector "
                    + objects.stable().getSpec().getSelector().getMatchLabels()
                    + ". Keep the selector's labels in the pod template");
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
        if (surgeLimits.recreates()) {
            // No extra pod ever runs, so neither the surge nor the quota can prevent the release.
            deadlines(objects.stable(), spec, limits.minReady(), problems);
            return;
        }
        if (spec.change() instanceof ReleaseSpec.Change.Delegated && surgeLimits.surge(1) == 0) {
            problems.add(
                    named(objects.stable())
                            + " has maxSurge 0, but a paused Deployment keeps its last old pod until all new pods are ready. Set 'maxSurge' to 1");
        } else if (surgeLimits.bothZero(limits.desired())) {
            problems.add("no pod can be replaced, because maxSurge (" + surgeLimits.maxSurge()
                    + (spec.limits().maxSurge().isPresent() ? ", as requested" : ", from the Deployment")
                    + ") and maxUnavailable (" + surgeLimits.maxUnavailable()
                    + (spec.limits().maxUnavailable().isPresent() ? ", as requested" : ", the default")
                    + ") both resolve to 0 of " + CountText.of(limits.desired(), "pod")
                    + ". Set 'maxUnavailable' or 'maxSurge' to 1");
        } else if (limits.surge()
                && DeploymentLimits.usesOwnMaxUnavailable(spec, objects.stable())
                && !spec.isRollback()) {
            problems.add(
                    named(objects.stable())
                            + " has maxSurge 0, but this release needs extra pods. The canary pods would run in addition to all stable pods, because the app is autoscaled or 'capacity' is 'surge'. Set 'maxSurge' to 1 to allow the extra pods, or set 'capacity' to 'replace'");
        }
        if (limits.surge() && limits.desired() >= limits.maxReplicas()) {
            problems.add(
                    "the app is already at its autoscaler's maximum of " + CountText.of(limits.maxReplicas(), "pod")
                            + ", and canary pods would exceed that limit. Raise the autoscaler's maximum, or run the release when the app's load is lower. Alternatively, set 'capacity' to 'replace', 'maxSurge' to 0 and 'maxUnavailable' to 1");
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
        String longer = "'progressDeadline' to " + Durations.brief(minReady.plusSeconds(DEFAULT_DEADLINE_SECONDS));
        if (seconds >= deadline) {
            problems.add("minReadySeconds is " + seconds + " s, but Kubernetes requires it to be less than the"
                    + " Deployment's spec.progressDeadlineSeconds (" + deadline
                    + " s). Lower 'minReadySeconds', or raise the deadline: kubectl patch deployment "
                    + stable.getMetadata().getName() + " -n "
                    + stable.getMetadata().getNamespace() + " -p '{\"spec\":{\"progressDeadlineSeconds\":"
                    + (seconds + DEFAULT_DEADLINE_SECONDS) + "}}'"
                    + (late ? " and also set the release's " + longer : ""));
        } else if (late) {
            problems.add("pods become available only after minReadySeconds (" + seconds
                    + " s), but the release's progress deadline is "
                    + spec.timing().progressDeadline().toSeconds() + " s. Set " + longer);
        }
    }

    private static void workload(PreflightObjects objects, Problems problems) {
        Deployment stable = objects.stable();
        String app = named(stable);
        if (Boolean.TRUE.equals(stable.getSpec().getPaused())) {
            problems.add(app + " is paused (spec.paused). Unpause it first: kubectl rollout resume " + app + " -n "
                    + stable.getMetadata().getNamespace());
        }
        midRollout(objects).ifPresent(problems::add);
        Map<String, String> labels = podLabels(stable.getSpec().getTemplate());
        for (Deployment other : objects.deployments()) {
            if (!other.getMetadata().getName().equals(stable.getMetadata().getName())
                    && (Selector.matches(other.getSpec().getSelector(), labels)
                            || Selector.matches(
                                    stable.getSpec().getSelector(),
                                    podLabels(other.getSpec().getTemplate())))) {
                problems.add("the selectors of " + named(other) + " and " + app + " overlap. " + overlapAdvice(other));
            }
        }
    }

    /** Returns advice for the case in which another Deployment also selects the app's pods. */
    private static String overlapAdvice(Deployment other) {
        String release = Workloads.label(other, ReleaseLabels.RELEASE);
        String left = named(other) + " is a leftover canary of release " + release
                + ", and that release no longer holds the lock on the app";
        if (Workloads.isCanary(other) && Workloads.replicas(other) == 0) {
            return "Deployment " + other.getMetadata().getName() + " is a leftover canary of release " + release
                    + " and has no pods. Delete it: kubectl delete " + named(other) + " --namespace "
                    + other.getMetadata().getNamespace();
        }
        return "Give the Deployments distinct selectors" + (release.isEmpty() ? "" : " (" + left + ")");
    }

    private static Optional<String> midRollout(PreflightObjects objects) {
        Deployment stable = objects.stable();
        Long observedGeneration =
                stable.getStatus() == null ? null : stable.getStatus().getObservedGeneration();
        if (observedGeneration == null
                || observedGeneration < stable.getMetadata().getGeneration()) {
            return Optional.of("the Deployment controller has not observed the latest change to " + named(stable)
                    + " yet. Try again in a moment");
        }
        int wanted = stable.getSpec().getReplicas();
        int updated =
                Optional.ofNullable(stable.getStatus().getUpdatedReplicas()).orElse(0);
        long active = objects.owned().stream()
                .filter(rs -> rs.getSpec().getReplicas() > 0)
                .count();
        if (active > 1 || updated < wanted) {
            return Optional.of(named(stable) + " has a rollout in progress (" + updated + " of " + wanted
                    + " pods updated, " + CountText.of(active, "active ReplicaSet")
                    + "). Wait for the rollout to finish. If it is stuck, undo it: kubectl rollout undo deployment/"
                    + stable.getMetadata().getName() + " -n "
                    + stable.getMetadata().getNamespace());
        }
        return Optional.empty();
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
