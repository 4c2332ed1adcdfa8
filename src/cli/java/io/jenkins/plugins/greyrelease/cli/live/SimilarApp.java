package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.FleetWatch;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.OtherKindException;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.UnknownAppException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Suggests a similar app name when the requested app does not exist in any cluster. */
public final class SimilarApp {
    private SimilarApp() {}

    /**
     * Waits for a request about an app to complete.
     *
     * @throws RefusedException if the app does not exist in any cluster; the message suggests a similar name if there
     *     is one
     */
    public static <T> T await(LiveSession session, AppKey wanted, CompletableFuture<T> request)
            throws InterruptedException {
        try {
            return LiveSession.await(request);
        } catch (CompletionException e) {
            if (e.getCause() instanceof UnknownAppException unknown) {
                throw new RefusedException(unknown.getMessage() + suggestion(session, wanted));
            }
            if (e.getCause() instanceof OtherKindException other) {
                throw other;
            }
            throw e;
        }
    }

    /** Fails only if every cluster reports that no workload has the name. */
    private static void requireKnown(LiveSession session, AppKey wanted) throws InterruptedException {
        AppName app = new AppName(WorkloadKind.DEPLOYMENT, wanted.app());
        await(
                session,
                wanted,
                ClusterChoice.running(session.fleet(), List.of(), wanted.namespace(), app)
                        .exceptionallyCompose(failure -> Causes.of(failure) instanceof OtherKindException
                                ? CompletableFuture.completedFuture(List.of())
                                : CompletableFuture.failedFuture(failure)));
    }

    /**
     * Verifies that the app or the namespace of a listing exists. Call if all clusters have responded and the listing
     * is empty.
     *
     * @throws RefusedException if no cluster has the app, or any app in the namespace
     */
    public static void requireKnown(LiveSession session, AppOption selection) throws InterruptedException {
        if (selection.given()) {
            requireKnown(session, selection.key());
        }
        Optional<String> namespace = selection.listedNamespace();
        if (namespace.isPresent()) {
            try (FleetWatch fleet = new FleetWatch(session.fleet(namespace), Optional.empty(), session.scheduler())) {
                if (LiveSession.await(fleet.names()).isEmpty()) {
                    throw UnknownAppException.inNamespace(namespace.get());
                }
            }
        }
    }

    /**
     * Queries all clusters and returns a "Did you mean" suffix for an error. Returns an empty string if the app exists
     * or no name is similar.
     */
    public static String suggestion(LiveSession session, AppKey wanted) throws InterruptedException {
        try (FleetWatch fleet = new FleetWatch(session.fleet(), Optional.of(wanted), session.scheduler())) {
            return suggestion(wanted, LiveSession.await(fleet.names()));
        }
    }

    /**
     * Returns a "Did you mean" suffix that names one of the known apps. Prefers an app with the same name in another
     * namespace, and otherwise picks an app with a similar name.
     */
    public static String suggestion(AppKey wanted, Set<AppKey> known) {
        if (known.contains(wanted)) {
            return "";
        }
        return known.stream()
                .filter(each -> each.app().equals(wanted.app()))
                .map(AppKey::describe)
                .min(Comparator.naturalOrder())
                .or(() -> NameSuggestions.nearest(
                        wanted.describe(), known.stream().map(AppKey::describe).toList()))
                .map(like -> ". Did you mean " + like + "?")
                .orElse("");
    }
}
