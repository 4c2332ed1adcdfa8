package io.jenkins.plugins.greyrelease.image.survey;

/**
 * A container in the current pod template of a Deployment.
 *
 * @param cluster the cluster's name in the fleet
 * @param app the name of the Deployment
 * @param container the name of a container or init container
 * @param image as written in the template
 */
public record ContainerImage(String cluster, String namespace, String app, String container, String image) {}
