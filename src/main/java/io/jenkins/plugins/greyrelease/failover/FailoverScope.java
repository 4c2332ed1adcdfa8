package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.util.List;

/**
 * The apps to move and the clusters to move them between.
 *
 * @param from the source clusters
 * @param to the possible target clusters
 * @param apps names, or {@code namespace/name}; if empty, all apps in the namespaces
 */
public record FailoverScope(List<FleetMember> from, List<FleetMember> to, List<String> namespaces, List<String> apps) {

    public FailoverScope {
        from = List.copyOf(from);
        to = List.copyOf(to);
        namespaces = List.copyOf(namespaces);
        apps = List.copyOf(apps);
    }

    /** Whether the app is in scope. */
    public boolean has(AppKey app) {
        return namespaces.contains(app.namespace()) && (apps.isEmpty() || selectsByName(app));
    }

    /** Whether the user has selected the app by its name. */
    boolean selectsByName(AppKey app) {
        return apps.stream().anyMatch(each -> matches(app, each));
    }

    static boolean matches(AppKey app, String text) {
        return text.equals(app.app()) || text.equals(app.describe());
    }
}
