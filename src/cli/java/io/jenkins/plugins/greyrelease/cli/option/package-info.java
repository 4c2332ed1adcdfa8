/** Options and terminal input shared by several commands. */
package io.jenkins.plugins.greyrelease.cli.option;
