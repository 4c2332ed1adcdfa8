package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;

/**
 * Signs in to registries with what lies on this machine: a file of the credentials folder; without {@code credentials}
 * in the fleet, whoever is logged in there with {@code docker login}. What is wrong is said as an
 * {@link IllegalStateException} without secrets.
 */
record LocalRegistryLogins(DockerLogins docker, CredentialsFolder folder) {

    ServiceLogin of(RegistrySpec registry) {
        if (registry.credentials().isEmpty()) {
            return docker.at(registry.host()).orElseGet(ServiceLogin.Anonymous::new);
        }
        return folder.login(registry.credentials().get(), " of registry " + registry.name());
    }
}
