/** Static checks of a Jenkinsfile before it runs. */
package io.jenkins.plugins.greyrelease.pipeline.check;
