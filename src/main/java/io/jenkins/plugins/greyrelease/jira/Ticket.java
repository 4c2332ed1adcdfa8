package io.jenkins.plugins.greyrelease.jira;

/**
 * The current state of a ticket.
 *
 * @param key the current key, such as {@code CHG-12}
 * @param status the status name
 * @param closed whether the status is in the Done category
 * @param url the ticket's web page
 */
public record Ticket(String key, String status, boolean closed, String url) {}
