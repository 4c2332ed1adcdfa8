package io.jenkins.plugins.greyrelease.pipeline.spi;

import io.jenkins.plugins.greyrelease.release.BuildMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the build results that steps set inside the checks of releases. It detects exactly the cases that the plugin
 * can detect in Jenkins.
 *
 * @param checks the enclosing checks, innermost first
 * @param inParallel whether this is inside a branch of {@code parallel}
 */
public record BuildMarks(List<Check> checks, boolean inParallel) {
    static final BuildMarks TOP = new BuildMarks(List.of(), false);

    public BuildMarks {
        checks = List.copyOf(checks);
    }

    /** One run of a release's block. */
    public static final class Check {
        private final boolean inParallel;
        private BuildResult worst = BuildResult.SUCCESS;
        private String source;

        private Check(boolean inParallel) {
            this.inParallel = inParallel;
        }

        private void add(BuildResult result, String by) {
            if (result.compareTo(worst) > 0) {
                worst = result;
                source = by;
            }
        }
    }

    BuildMarks inCheck() {
        List<Check> all = new ArrayList<>(checks);
        all.add(0, new Check(inParallel));
        return new BuildMarks(all, inParallel);
    }

    BuildMarks inBranch() {
        return new BuildMarks(checks, true);
    }

    /** Records a build result that a step has set. */
    public void add(BuildResult result, String step) {
        checks.forEach(check -> check.add(result, step));
    }

    /**
     * Records an assignment that has made the build's result worse. Jenkins does not record which parallel branch made
     * the assignment.
     */
    public void addAssigned(BuildResult result) {
        checks.stream().filter(check -> !check.inParallel).forEach(check -> check.add(result, BuildMark.SCRIPT));
    }

    /** The worst result in the innermost check so far. */
    public Optional<BuildMark> worst() {
        return checks.stream()
                .findFirst()
                .filter(check -> check.worst != BuildResult.SUCCESS)
                .map(check -> new BuildMark(check.worst.name(), check.source));
    }
}
