/**
 * Lists and downloads the files that the hook of {@code dumpOnFailure} has left in pods.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>No command runs in a cluster before the app's history there records it.
 *   <li>A downloaded file appears only after its size and checksum match the file in the pod.
 *   <li>A download never replaces a file, and never writes outside its directory, whatever a container prints.
 * </ol>
 */
package io.jenkins.plugins.greyrelease.cli.dump;
