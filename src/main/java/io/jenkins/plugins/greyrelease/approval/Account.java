package io.jenkins.plugins.greyrelease.approval;

/**
 * An authenticated user's account in an external system.
 *
 * @param name the user name in that system, or in Jenkins if an administrator has mapped it; empty if unknown, as in
 *     Jira Cloud
 * @param email the account's address; empty if unknown. It proves identity only in systems without user names, because
 *     other systems let users set their own address
 * @param displayName the display name, for messages only, because users can choose it
 */
public record Account(String name, String email, String displayName) {

    /** Returns the value that identifies the user, or an empty string if there is none. */
    public String proof() {
        return name.isBlank() ? email : name;
    }

    /** Formats the account for messages: {@code Eve Smith (eve, eve@corp.example)}. */
    public String describe() {
        String ids = name.isEmpty() ? email : email.isEmpty() ? name : name + ", " + email;
        return ids.isEmpty() ? displayName : displayName.isEmpty() ? ids : displayName + " (" + ids + ")";
    }
}
