package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;

/**
 * Resolves registry credentials locally. It reads a file in the credentials directory, or falls back to
 * {@code docker login} if the fleet specifies no {@code credentials}. Errors are thrown as an
 * {@link IllegalStateException} that contains no secrets.
 */
record LocalRegistryLogins(DockerLogins docker, CredentialsFolder folder) {

    ServiceLogin of(RegistrySpec registry) {
        if (registry.credentials().isEmpty()) {
            return docker.at(registry.host()).orElseGet(ServiceLogin.Anonymous::new);
        }
        return folder.login(registry.credentials().get(), " of registry " + registry.name());
    }
}
