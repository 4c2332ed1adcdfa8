/**
 * The extension mechanism. Third-party classes are discovered by Jenkins or through service files, and the built-in
 * implementations are discovered in the same way.
 */
package io.jenkins.plugins.greyrelease.extension;
