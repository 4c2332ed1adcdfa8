package io.jenkins.plugins.greyrelease.release.objects;

import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The change to a Helm release in one cluster. Stored in the {@link Journal}.
 *
 * @param fromRevision the deployed revision before the release; 0 for a first installation
 * @param lastRevision the newest revision before the release, which might have failed
 * @param toRevision the revision that a {@code rollback} step restores; 0 for an upgrade
 * @param dropped the objects that only the old version has, and that its pods might need
 * @param created the objects that only the new version has, and that its pods might need
 * @param diff the changes, for plans and approvals
 * @param overwritten see {@link Journal#overwrittenHashes}
 */
public record HelmPlan(
        String release,
        String kubeContext,
        int fromRevision,
        int lastRevision,
        int toRevision,
        List<KeptObject> dropped,
        List<KeptObject> created,
        List<String> diff,
        Map<String, String> overwritten) {

    public HelmPlan {
        // The name comes from a Secret and becomes an argument of Helm.
        if (!NamePatterns.NAME.matcher(release).matches()) {
            throw new IllegalArgumentException("not a valid name of a Helm release");
        }
        dropped = List.copyOf(dropped);
        created = List.copyOf(created);
        diff = List.copyOf(diff);
        overwritten = Collections.unmodifiableMap(new TreeMap<>(overwritten));
    }

    /** What has happened to the Helm release since preflight. */
    public enum State {
        UNTOUCHED,
        /** A command of this release is running, has failed, or was killed. */
        INCOMPLETE,
        APPLIED,
        UNDONE,
        /** Another client has upgraded, rolled back or uninstalled the Helm release. */
        FOREIGN
    }

    public State state(HelmHistory history, String releaseId) {
        if (history.latest().isEmpty()) {
            return lastRevision == 0 ? State.UNTOUCHED : State.FOREIGN;
        }
        HelmHistory.Entry latest = history.latest().get();
        if (latest.number() < lastRevision || latest.status().startsWith("uninstall")) {
            return State.FOREIGN;
        }
        if (latest.number() == lastRevision) {
            return State.UNTOUCHED;
        }
        if (latest.isDeployed() && latest.isRollbackTo(fromRevision)) {
            return State.UNDONE;
        }
        if (latest.isDeployed()) {
            return applies(latest, history, releaseId) ? State.APPLIED : State.FOREIGN;
        }
        boolean isOwn = (latest.hasLabelOf(releaseId) || latest.description().startsWith("Rollback"))
                && history.deployed().stream()
                        .allMatch(entry -> entry.number() <= lastRevision
                                || entry.isRollbackTo(fromRevision)
                                || applies(entry, history, releaseId));
        return isOwn ? State.INCOMPLETE : State.FOREIGN;
    }

    /** A rollback to the release's own revision counts too. That is how an interrupted upgrade is completed. */
    private boolean applies(HelmHistory.Entry entry, HelmHistory history, String releaseId) {
        Predicate<HelmHistory.Entry> isUpgrade = each -> each.description().equals(HelmHistory.description(releaseId));
        return isUpgrade.test(entry)
                || entry.isRollbackTo(toRevision)
                || history.entries().stream()
                        .anyMatch(each -> entry.isRollbackTo(each.number())
                                && (isUpgrade.test(each) || each.isPending() && each.hasLabelOf(releaseId)));
    }

    /**
     * Returns a sentence to append to the command that rolls back another client's revision, which is never amended.
     */
    public String foreignRollbackAdvice() {
        return dropped.isEmpty()
                ? ""
                : ". With Helm 3, first delete "
                        + dropped.stream().map(KeptObject::named).collect(Collectors.joining(", "))
                        + ", which that command creates again";
    }

    public List<KeptObject> kept() {
        return Stream.concat(dropped.stream(), created.stream()).toList();
    }

    /** @param undoes true to undo this release, false to carry out a {@code rollback} step */
    public String rollbackCommand(boolean undoes, String namespace) {
        return "helm rollback " + release + " " + (undoes ? fromRevision : toRevision) + " --namespace " + namespace;
    }
}
