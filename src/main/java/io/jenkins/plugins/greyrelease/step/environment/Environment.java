package io.jenkins.plugins.greyrelease.step.environment;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** A namespace that {@code testEnvironment} has created, as it was read from a cluster. */
public record Environment(GenericKubernetesResource object, EnvironmentOwner owner) {

    /** Returns empty for any other namespace, even if it has the prefix or the labels of an environment. */
    static Optional<Environment> of(GenericKubernetesResource namespace, EnvironmentsSpec settings) {
        EnvironmentOwner owner = new EnvironmentOwner(
                annotation(namespace, EnvironmentLabels.JOB),
                annotation(namespace, EnvironmentLabels.BRANCH),
                Workloads.label(namespace, EnvironmentLabels.ENVIRONMENT));
        return Optional.of(new Environment(namespace, owner))
                .filter(each -> !owner.base().isEmpty() && each.name().equals(owner.namespace(settings.prefix())));
    }

    private static String annotation(HasMetadata namespace, String key) {
        return Workloads.annotation(namespace, key).orElse("");
    }

    public String name() {
        return object.getMetadata().getName();
    }

    /** The run or user that last created or updated the environment. */
    public String by() {
        return annotation(object, EnvironmentLabels.BY);
    }

    /** Returns {@code terminating}, {@code in use} or {@code kept}. */
    public String state() {
        return isTerminating() ? "terminating" : holder().isEmpty() ? "kept" : "in use";
    }

    /** Empty if the annotation was removed or corrupted. The environment then stays until a user deletes it. */
    public Optional<Instant> expires() {
        try {
            return Optional.of(Instant.parse(annotation(object, EnvironmentLabels.EXPIRES)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    public boolean isTerminating() {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    boolean isExpired(Instant clusterTime) {
        return expires().filter(clusterTime::isAfter).isPresent();
    }

    String holder() {
        return annotation(object, EnvironmentLabels.HOLDER);
    }

    /** The number of the newest build, or 0 outside Jenkins. */
    long build() {
        String number = annotation(object, EnvironmentLabels.BUILD);
        return number.matches("\\d{1,18}") ? Long.parseLong(number) : 0;
    }
}
