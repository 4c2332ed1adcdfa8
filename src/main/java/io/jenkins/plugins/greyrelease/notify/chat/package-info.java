/** Notification formats for chat services. */
package io.jenkins.plugins.greyrelease.notify.chat;
