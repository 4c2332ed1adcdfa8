/** Options and answers that several commands take. */
package io.jenkins.plugins.greyrelease.cli.option;
