/**
 * The forms of steps, which the snippet generator and freestyle jobs share. Converts between form input and the values
 * that a Jenkinsfile would have, and validates single fields.
 */
package io.jenkins.plugins.greyrelease.jenkins.form;
