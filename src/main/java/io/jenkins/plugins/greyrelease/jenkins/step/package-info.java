/**
 * The Jenkins Pipeline steps: arguments, forms and executions. The decision logic is in {@code step} and
 * {@code release}.
 */
package io.jenkins.plugins.greyrelease.jenkins.step;
