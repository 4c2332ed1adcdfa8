package io.jenkins.plugins.greyrelease.jenkins.config;

import java.util.List;

/**
 * The rule of one of a job's parent folders.
 *
 * @param folder the full name of the folder
 * @param says the folder's restriction; an empty restriction if it has none
 */
record FolderRule(String folder, Standing standing, Restricted says) {
    private static final String SEEN = "; until an administrator looks at it under Manage Jenkins, nothing is allowed";

    /** Whether an administrator has approved a restriction. */
    enum Standing {
        APPROVED,
        /** The restriction predates approvals, and the check of the cluster that builds Dockerfiles. */
        EARLIER,
        /** A non-administrator has written or moved the restriction. */
        WAITING,
        /** A non-administrator has removed the restriction. */
        GONE;

        boolean counts() {
            return this == APPROVED || this == EARLIER;
        }
    }

    /** The reason why this rule blocks everything; empty if the restriction is in effect. */
    List<String> objection() {
        return switch (standing) {
            case APPROVED, EARLIER -> List.of();
            case WAITING ->
                List.of("the restriction of folder '" + folder + "' was not saved by an administrator" + SEEN);
            case GONE ->
                List.of("the restriction of folder '" + folder + "' was not taken away by an administrator" + SEEN);
        };
    }

    boolean namesRegistries() {
        return standing.counts() && !says.pushes().places().isEmpty();
    }
}
