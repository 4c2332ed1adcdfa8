/**
 * Container images in registries: references, digests, manifests, the registry interface and its implementation over
 * the OCI distribution protocol, and copies between registries that are verified by reading their digests back.
 *
 * <p>The protocol is implemented here because Jib Core 0.28 and the ORAS SDK 0.7 block a thread for each call, and
 * restart an interrupted upload from the beginning. They also bring their own HTTP client, which rules out fakes,
 * virtual time and Jenkins' proxy.
 */
package io.jenkins.plugins.greyrelease.image;
