package io.jenkins.plugins.greyrelease.kube.client;

import io.fabric8.kubernetes.client.http.HttpRequest;

/**
 * The connections to one cluster with one set of credentials.
 *
 * @param streams cancels responses that are still being read
 */
record ApiSession(ApiEndpoint endpoint, ApiClients clients, OpenStreams streams) {

    /** Returns a session that uses the same connections with a rotated token. */
    ApiSession withEndpoint(ApiEndpoint rotated) {
        return new ApiSession(rotated, clients, streams);
    }

    /** Starts an authenticated request to an API path. */
    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = clients.first()
                .newHttpRequestBuilder()
                .uri(endpoint.connection().server() + path)
                .header("Accept", "application/json");
        endpoint.authorization().ifPresent(value -> request.header("Authorization", value));
        return request;
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
