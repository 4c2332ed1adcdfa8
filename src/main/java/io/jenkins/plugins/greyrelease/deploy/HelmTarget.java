package io.jenkins.plugins.greyrelease.deploy;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.Optional;

/**
 * A Helm release in one cluster.
 *
 * @param kubeContext the context in the job's kubeconfig. If empty, the context with the cluster's name is used if
 *     it exists, and otherwise the current context
 * @param proof a Secret that Helm must find in the namespace. A wrong context would otherwise upgrade another
 *     cluster, whose workloads are not held. Empty only when a first installation is rendered
 */
public record HelmTarget(
        String cluster, String namespace, String release, String kubeContext, Optional<Proof> proof, Duration timeout) {

    /** Identifies a Secret that exists in only one cluster. */
    public record Proof(String name, String uid) {

        public static Proof of(Secret secret) {
            return new Proof(
                    secret.getMetadata().getName(), secret.getMetadata().getUid());
        }
    }
}
