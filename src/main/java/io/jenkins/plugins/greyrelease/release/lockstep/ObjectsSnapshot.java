package io.jenkins.plugins.greyrelease.release.lockstep;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The journal of a release in one cluster, and the objects that it names. These objects are not watched, so they come
 * from the most recent read.
 *
 * @param secret the Secret that holds the journal
 * @param journal empty if it has not been stored, or was deleted or corrupted before this process read it
 * @param objects the live objects by name, such as {@code service/cart}. An object that could not be read has no entry
 * @param workloads the workloads of the namespace
 * @param helm the history of the Helm release, if the release has one and it could be read
 * @param runningHooks the unfinished hooks of Helm's newest revision, such as {@code job/migrate}
 * @param failure the first error of the read
 */
public record ObjectsSnapshot(
        Optional<Secret> secret,
        Optional<Journal> journal,
        Map<String, Optional<HasMetadata>> objects,
        List<HasMetadata> workloads,
        Optional<HelmHistory> helm,
        List<String> runningHooks,
        Optional<KubeException> failure) {
    public static final ObjectsSnapshot EMPTY = new ObjectsSnapshot(
            Optional.empty(), Optional.empty(), Map.of(), List.of(), Optional.empty(), List.of(), Optional.empty());

    /** How often the objects are read while the release waits for them. */
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    public ObjectsSnapshot {
        objects = Map.copyOf(objects);
        workloads = List.copyOf(workloads);
        runningHooks = List.copyOf(runningHooks);
    }

    /** Returns the changes whose objects could be read. */
    List<ObjectChange> changes() {
        return journal.stream()
                .flatMap(each -> each.objects().stream())
                .filter(each -> objects.containsKey(each.named()))
                .toList();
    }

    Optional<HasMetadata> live(ObjectChange change) {
        return objects.getOrDefault(change.named(), Optional.empty());
    }

    /** Returns the action for a release that needs the objects but could not read them. */
    public Optional<RolloutAction> unreadable() {
        return failure.map(cause -> cause.passing()
                ? new RolloutAction.Wait(
                        "the objects of the manifests to be readable: " + cause.getMessage(), POLL_INTERVAL)
                : new RolloutAction.Stop(
                        "objects",
                        "cannot read the objects of the manifests (" + cause.getMessage() + "). Grant the role in"
                                + " examples/rbac/manifests.yaml. The release resumes when it can read them"));
    }

    /** Omits the objects, because they can contain secrets. */
    @Override
    public String toString() {
        return objects.keySet().toString();
    }
}
