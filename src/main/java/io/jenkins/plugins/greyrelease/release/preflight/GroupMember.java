package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Optional;

/**
 * What a release group knows about one member before that member's preflight. The member's own labels might not show
 * it, because a process can die while it locks or unlocks the members.
 *
 * @param release the member's release ID
 * @param isInProgress whether any member of the group is locked
 * @param rollbackReason not empty if any member shows that the group is rolling back
 */
public record GroupMember(String release, boolean isInProgress, Optional<Message> rollbackReason) {

    /** Returns the ID if the release must be resumed. */
    public Optional<String> resumed() {
        return Optional.of(release).filter(id -> isInProgress);
    }
}
