/** The {@code hpaPolicy} step. */
package io.jenkins.plugins.greyrelease.step.hpa;
