package io.jenkins.plugins.greyrelease.gitlab;

import edu.umd.cs.findbugs.annotations.CheckForNull;

/**
 * A cluster that a commit is released in. Immutable.
 *
 * @param text what there is to say of it, for people
 * @param known what GitLab knows of it; null: nothing
 * @param deployment GitLab's id of it; 0: there is none
 */
record ClusterReport(
        String cluster,
        DeployState state,
        String text,
        @CheckForNull DeployState known,
        long deployment) {

    static ClusterReport begin(String cluster) {
        return new ClusterReport(cluster, DeployState.RUNNING, "", null, 0);
    }

    ClusterReport with(DeployState now, String words) {
        return new ClusterReport(cluster, now, words, known, deployment);
    }

    /** GitLab knows this state, under this id. */
    ClusterReport told(DeployState what, long id) {
        return new ClusterReport(cluster, state, text, what, id);
    }

    boolean isBehind() {
        return state != known;
    }
}
