package io.jenkins.plugins.greyrelease.approval;

import java.util.Set;

/**
 * The local users that a commit author maps to.
 *
 * @param users the ids of all candidates; none of them may approve the change
 * @param verified whether the match rests on data that users cannot forge in a commit or in their own settings
 */
public record Identity(Set<String> users, boolean verified) {
    public Identity {
        users = Set.copyOf(users);
    }
}
