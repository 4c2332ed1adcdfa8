package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.DaemonSetSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDaemonSet;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;

/** Applies the API server's defaults to the spec of a DaemonSet, except for its pod template. */
final class DaemonSetDefaults {
    private DaemonSetDefaults() {}

    static DaemonSetSpec of(DaemonSetSpec given) {
        DaemonSetSpec spec = ObjectShape.with(given, "updateStrategy", strategy(given.getUpdateStrategy()));
        spec.setRevisionHistoryLimit(ApiDefaults.or(spec.getRevisionHistoryLimit(), 10));
        return spec.equals(given) ? given : spec;
    }

    /** Unlike a StatefulSet, a DaemonSet with the type OnDelete keeps its {@code rollingUpdate}. */
    private static DaemonSetUpdateStrategy strategy(DaemonSetUpdateStrategy given) {
        String type = ApiDefaults.or(given == null ? null : given.getType(), "RollingUpdate");
        RollingUpdateDaemonSet rolling = given == null ? null : given.getRollingUpdate();
        if (rolling == null && !type.equals("RollingUpdate")) {
            return given;
        }
        IntOrString surge = rolling == null ? null : rolling.getMaxSurge();
        IntOrString unavailable = rolling == null ? null : rolling.getMaxUnavailable();
        return new DaemonSetUpdateStrategy(
                new RollingUpdateDaemonSet(
                        ApiDefaults.or(surge, new IntOrString(0)),
                        ApiDefaults.or(unavailable, new IntOrString(type.equals("RollingUpdate") ? 1 : 0))),
                type);
    }
}
