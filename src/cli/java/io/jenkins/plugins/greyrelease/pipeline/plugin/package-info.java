/** The plugin's steps for a Jenkinsfile that {@code grey} runs itself, on simulated or real clusters. */
package io.jenkins.plugins.greyrelease.pipeline.plugin;
