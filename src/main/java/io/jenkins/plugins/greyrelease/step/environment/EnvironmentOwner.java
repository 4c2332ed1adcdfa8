package io.jenkins.plugins.greyrelease.step.environment;

import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.RunRef;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The identity of an environment. A Jenkinsfile chooses the branch and the base but not the job, so it cannot name the
 * environment of another job.
 *
 * @param job the full name of the Jenkins job; empty outside Jenkins
 * @param branch can be empty
 */
public record EnvironmentOwner(String job, String branch, String base) {

    private static final int HASH_LENGTH = 10;

    static EnvironmentOwner of(RunRef run, String branch, String base) {
        return new EnvironmentOwner(run.id().substring(0, Math.max(0, run.id().lastIndexOf('#'))), branch, base);
    }

    /** The hash separates owners whose readable parts are equal, such as {@code feature/a} and {@code feature-a}. */
    String namespace(String prefix) {
        String hash = Hashes.sha256(
                        Json.createArrayNode().add(job).add(branch).add(base).toString())
                .substring(0, HASH_LENGTH);
        String readable = Stream.of(
                        branch, job.substring(job.lastIndexOf('/') + 1).replace("%2F", "/"), base)
                .map(text -> text.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", " ")
                        .strip())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        int room = NamePatterns.MAX_LABEL_LENGTH - prefix.length() - HASH_LENGTH - 1;
        return prefix
                + readable.substring(0, Math.min(room, readable.length()))
                        .strip()
                        .replace(' ', '-')
                + "-" + hash;
    }
}
