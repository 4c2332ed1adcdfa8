/**
 * Harbor-specific image features: replication and vulnerability scans. A thin layer over the client that is generated
 * from {@code src/main/openapi/harbor.yaml} (package {@code harbor.api}, never edited).
 */
package io.jenkins.plugins.greyrelease.harbor;
