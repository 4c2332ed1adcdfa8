package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.RequestOutcomes.Outcome;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.routing.Rule;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.routing.SampleRequest;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Every request reaches the same apps as it would without any release, in the same shares, with the same filters and
 * under the same policies. Only the version of an app may differ.
 *
 * <p>A user's edit can break this while a release is in progress, for example by adding a rule that a rule of the
 * release outranks. The release must then correct its rules and policies before it next scales a Deployment.
 *
 * <p>Does not check: routes and policies in other namespaces, TCP and TLS routes, and policy kinds that are not a
 * {@link io.jenkins.plugins.greyrelease.kube.PolicyKind}.
 */
final class RoutingInvariant implements TrafficInvariant {

    @Override
    public String name() {
        return "routing";
    }

    @Override
    public void written(TrafficView view, TrafficView.Write write, Report violations) {
        TrafficObject object = write.object();
        if (isUnused(view.current(), object) || view.hasRecentEditOutside(object.key())) {
            return;
        }
        RequestOutcomes previous = new RequestOutcomes(write.before(), write.apps());
        Predicate<Rule> relevant = rule -> !object.isRoute()
                || rule.kind().equals(object.kind()) && rule.route().equals(object.name());
        // Adapting to edits can take several writes, so a write is at fault only if the request was routed correctly
        // before it.
        misrouted(view, write.apps(), relevant, (request, expected) -> expected.isSame(previous.of(request)))
                .ifPresent(text -> violations.add("after the " + write.description() + ", " + text));
    }

    @Override
    public void changed(TrafficView view, StoredChange<?> change, Report violations) {
        if (!ReleaseLabels.MANAGER.equals(change.who())
                || !(change.before() instanceof Deployment before && change.after() instanceof Deployment after)
                || before.getSpec().getReplicas().equals(after.getSpec().getReplicas())
                || !view.hasSettledEdits()) {
            return;
        }
        TrafficState state = view.current();
        String release = AppView.label(after, ReleaseLabels.RELEASE);
        Predicate<Rule> ofRelease = rule -> rule.destinations().stream()
                .flatMap(destination -> state.service(destination.service()).stream())
                .anyMatch(service -> service.release().equals(release));
        misrouted(view, view.apps(), ofRelease, (request, expected) -> state.table()
                        .select(request)
                        .filter(ofRelease)
                        .isPresent())
                .ifPresent(text -> violations.add("release " + release + " scales deployment/"
                        + after.getMetadata().getName() + " without adapting to a user's edit: " + text));
    }

    /** Describes the first request whose outcome differs from the one without a release, and is the release's fault. */
    private static Optional<String> misrouted(
            TrafficView view,
            NamespaceApps apps,
            Predicate<Rule> relevant,
            BiPredicate<SampleRequest, Outcome> isFault) {
        RequestOutcomes expected = new RequestOutcomes(view.original(), apps);
        RequestOutcomes actual = new RequestOutcomes(view.current(), apps);
        for (SampleRequest request :
                SampleRequest.of(view.original().table(), view.current().table(), relevant)) {
            Outcome outcome = actual.of(request);
            if (!outcome.isSame(expected.of(request)) && isFault.test(request, expected.of(request))) {
                return Optional.of("the request " + request + " goes to " + outcome + ". Without a release it goes to "
                        + expected.of(request));
            }
        }
        return Optional.empty();
    }

    /** Skips the evaluation for a generated Service that no route refers to. */
    private static boolean isUnused(TrafficState state, TrafficObject object) {
        return object.isService()
                && object.isGenerated()
                && state.objects().stream()
                        .flatMap(each -> each.destinations().stream())
                        .noneMatch(destination -> destination.service().equals(object.name()));
    }
}
