/** The {@code nodeLabels} and {@code rackSpread} steps, which work with the node labels of whole clusters. */
package io.jenkins.plugins.greyrelease.step.node;
