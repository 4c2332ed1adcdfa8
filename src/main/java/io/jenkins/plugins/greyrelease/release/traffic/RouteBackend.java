package io.jenkins.plugins.greyrelease.release.traffic;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.jenkins.plugins.greyrelease.kube.Kind;

/** A kind of route that has rules, weights and references to Services. */
abstract class RouteBackend implements TrafficBackend<GenericKubernetesResource> {
    private final Kind<GenericKubernetesResource> kind;

    /** @param kind a kind that {@link Route} can parse */
    RouteBackend(Kind<GenericKubernetesResource> kind) {
        this.kind = kind;
    }

    @Override
    public final Kind<GenericKubernetesResource> kind() {
        return kind;
    }

    @Override
    public final boolean isFound() {
        return true;
    }

    @Override
    public final TrafficRoute<GenericKubernetesResource> read(GenericKubernetesResource object, VersionNames names) {
        return new RuleRoute(kind, Route.of(object), names);
    }
}
