package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks the remaining capacity of a target cluster while a failover is planned. */
final class SiteCapacity {

    private final SiteSnapshot site;
    private final NodeCapacityTracker seats;
    private final QuotaTracker quotas;
    private final Map<AppKey, Placement> planned = new HashMap<>();

    SiteCapacity(SiteSnapshot site) {
        this.site = site;
        this.seats = new NodeCapacityTracker(site.capacity());
        this.quotas = new QuotaTracker(site.capacity());
    }

    SiteSnapshot site() {
        return site;
    }

    long freeCpu() {
        return seats.freeCpu();
    }

    /**
     * Returns the failover state that the app will have in this cluster after the moves that are planned so far. The
     * app's Deployment must exist.
     */
    Placement planned(AppKey app) {
        return planned.containsKey(app) ? planned.get(app) : app(app).observed();
    }

    /**
     * Lists the reasons why the app cannot reach the given failover state in this cluster. Capacity is checked
     * separately, by {@link #reserve}.
     */
    List<String> obstacles(AppKey app, Placement after) {
        AppSite target = app(app);
        List<String> obstacles = new ArrayList<>();
        Obstacles.otherAutoscaler(site, target.deployment()).ifPresent(obstacles::add);
        Obstacles.aboveMaximum(target, after.required()).ifPresent(obstacles::add);
        if (target.available() < after.required()) {
            obstacles.addAll(site.findings(app).obstacles());
        }
        if (after.required() > 1) {
            site.findings(app)
                    .singlePodClaims()
                    .forEach(claim -> obstacles.add(claim + " has the access mode ReadWriteOncePod, but the app needs "
                            + after.required() + " pods"));
        }
        return obstacles;
    }

    /**
     * Reserves the capacity that the app needs to reach the given failover state. If the capacity is insufficient,
     * reserves nothing and returns the reasons.
     */
    List<String> reserve(AppKey app, Placement after) {
        int before = planned.containsKey(app) ? planned.get(app).required() : 0;
        int additionalPods = after.required() - Math.max(app(app).replicas(), before);
        List<String> shortfalls = additionalPods > 0 ? reservePods(app, additionalPods) : List.of();
        if (shortfalls.isEmpty()) {
            planned.put(app, after);
        }
        return shortfalls;
    }

    private List<String> reservePods(AppKey app, int additionalPods) {
        String namespace = app.namespace();
        PodTemplateSpec template = quotas.withDefaults(namespace, site.apps().get(app));
        List<String> shortfalls = quotas.shortfalls(namespace, template, additionalPods);
        if (!shortfalls.isEmpty()) {
            return shortfalls;
        }
        int room = seats.place(namespace, template, additionalPods);
        if (room < additionalPods) {
            return List.of("the nodes have capacity for only " + room + " of " + CountText.of(additionalPods, "pod"));
        }
        quotas.reserve(namespace, template, additionalPods);
        return List.of();
    }

    private AppSite app(AppKey app) {
        return site.app(app).orElseThrow();
    }
}
