package io.jenkins.plugins.greyrelease.jenkins.config;

import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;

/**
 * Supplies registry credentials. Access is anonymous if none are configured. Failures throw an
 * {@link IllegalStateException} with a one-sentence message that contains no secrets.
 */
record RegistryLogins(ServiceLogins logins) {

    /** Returns the current credentials. May block, because credentials may be stored outside Jenkins. */
    ServiceLogin of(RegistrySpec registry) {
        return registry.credentials()
                .map(id -> logins.of(
                        id, "are neither user and password nor a token (secret text), as a registry wants them"))
                .orElseGet(ServiceLogin.Anonymous::new);
    }
}
