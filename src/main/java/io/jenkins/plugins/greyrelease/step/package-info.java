/**
 * The plugin's steps, independent of Jenkins: their parameters, their runtime environment and their outcomes. Each kind
 * of step has a subpackage.
 */
package io.jenkins.plugins.greyrelease.step;
