package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.apps.Deployment;

/** An app of the fleet. */
public record AppKey(String namespace, String app) implements Comparable<AppKey> {

    /** The app with the name of this Deployment. */
    public static AppKey of(Deployment deployment) {
        return new AppKey(
                deployment.getMetadata().getNamespace(),
                deployment.getMetadata().getName());
    }

    /** {@code shop/cart}. */
    public String words() {
        return namespace + "/" + app;
    }

    @Override
    public int compareTo(AppKey other) {
        return words().compareTo(other.words());
    }
}
