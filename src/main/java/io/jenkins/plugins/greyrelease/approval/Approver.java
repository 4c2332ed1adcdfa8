package io.jenkins.plugins.greyrelease.approval;

import java.util.Collection;
import java.util.function.BiPredicate;

/**
 * An entry in a list of approvers: {@code user:alice} is a user, {@code group:shop-leads} is a group, and a plain name
 * matches either. If users can choose their own IDs, a user could sign up with the name of a group. That user would
 * then match a plain name that was meant for the group. The {@code group:} prefix prevents such a match.
 */
public record Approver(String text) {
    private static final String USER = "user:";
    private static final String GROUP = "group:";

    /** Returns the name without its prefix. */
    public String name() {
        String prefix = text.startsWith(USER) ? USER : text.startsWith(GROUP) ? GROUP : "";
        return text.substring(prefix.length()).strip();
    }

    /** Whether this entry can match only a group. */
    public boolean isGroup() {
        return text.startsWith(GROUP);
    }

    /** Whether this entry matches the user, comparing names exactly. */
    public boolean matches(String id, Collection<String> groups) {
        return refersTo(id, groups, String::equals, String::equals);
    }

    /**
     * Whether this entry matches the user.
     *
     * @param groups the user's groups
     * @param sameUser compares two user ids
     * @param sameGroup compares two group names
     */
    public boolean refersTo(
            String id,
            Collection<String> groups,
            BiPredicate<String, String> sameUser,
            BiPredicate<String, String> sameGroup) {
        return !text.startsWith(GROUP) && sameUser.test(id, name())
                || !text.startsWith(USER) && groups.stream().anyMatch(group -> sameGroup.test(group, name()));
    }
}
