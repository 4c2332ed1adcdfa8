/** An HTTP client for the OCI distribution protocol. */
package io.jenkins.plugins.greyrelease.image.registry;
