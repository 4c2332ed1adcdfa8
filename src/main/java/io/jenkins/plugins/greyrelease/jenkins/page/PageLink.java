package io.jenkins.plugins.greyrelease.jenkins.page;

/**
 * A link to another page.
 *
 * @param words the text before the link
 * @param label the link text
 * @param link the URL, relative to the page or to the root; empty for text without a link
 */
record PageLink(String words, String label, String link) {}
