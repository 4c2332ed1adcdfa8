/**
 * The API of a multi-cluster release: specification, status, events and result. The subpackages implement it; start
 * reading at {@code fleet.ReleaseEngine}.
 */
package io.jenkins.plugins.greyrelease.release;
