package io.jenkins.plugins.greyrelease.rehearsal.trace;

import io.jenkins.plugins.greyrelease.pipeline.check.HiddenCalls;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A step that cannot be simulated, and what the rehearsal answered in its place.
 *
 * @param at virtual time since the start
 * @param position where the step stands in the Jenkinsfile
 * @param step such as {@code sh}
 * @param text its command or arguments
 * @param answer such as {@code exit code 0}
 * @param source where the answer comes from: {@code assumed}, or the file that holds it
 * @param decisive whether it decided where the pipeline went
 */
public record AssumedAnswer(
        Duration at, String position, String step, String text, String answer, String source, boolean decisive) {

    private static final String NOBODY = "assumed";
    private static final int LONGEST = 60;

    /** What surrounds the steps of a pipeline, and does no work itself. */
    private static final Set<String> SURROUNDINGS = Set.of(
            "variable", "library", "description", "agent container", "podTemplate", "manifests", HiddenCalls.CONDITION);

    /** Steps of plugins that change clusters by themselves. */
    private static final Set<String> DEPLOYING = Set.of("kubernetesDeploy", "openshiftDeploy", "helmDeploy");

    private static final Pattern DEPLOYMENT =
            Pattern.compile("\\b(kubectl|oc)\\b[^|;&]*\\b(apply|create|replace|patch|edit|"
                    + "set|scale|delete|run|expose|label|annotate|drain|cordon|rollout\\s+(restart|undo|pause|resume))\\b"
                    + "|\\bhelm\\b[^|;&]*\\b(upgrade|install|uninstall|rollback|delete)\\b"
                    + "|\\bargocd\\b[^|;&]*\\b(sync|set)\\b|\\bskaffold\\s+(run|deploy)\\b");

    /** One that is not known to have decided anything. */
    public AssumedAnswer(Duration at, String position, String step, String text, String answer, String source) {
        this(at, position, step, text, answer, source, false);
    }

    /** The same, which has decided where the pipeline went. */
    AssumedAnswer decides() {
        return new AssumedAnswer(at, position, step, text, answer, source, true);
    }

    /** Whether it stands for a step's work, and nobody gave it. */
    boolean assumedWork() {
        return source.equals(NOBODY) && !SURROUNDINGS.contains(step) && !isWrittenFile();
    }

    /** Whether a step read a file that a command would have written. */
    boolean isWrittenFile() {
        return step.equals(WrittenFile.ASSUMPTION);
    }

    /** Whether it stands for a change of a real cluster. */
    boolean deploys() {
        return assumedWork() && (DEPLOYING.contains(step) || deployingLine().isPresent());
    }

    private Optional<String> deployingLine() {
        return commands().filter(line -> DEPLOYMENT.matcher(line).find()).findFirst();
    }

    /** The lines of a script that do something: continued lines are joined, comments and shell options left out. */
    private Stream<String> commands() {
        return text.replaceAll("\\s*\\\\\\R\\s*", " ")
                .lines()
                .map(String::strip)
                .filter(line -> !line.matches("|#.*|set( +([-+]\\w+|pipefail|errexit|nounset))+;?"));
    }

    /** The call in short, with its place; of a script, the line that changes clusters, or else its first command. */
    String call() {
        String line = deployingLine().or(() -> commands().findFirst()).orElse("");
        String shown = line.length() > LONGEST ? line.substring(0, LONGEST) + "…" : line;
        return step + " '" + shown + "'" + (position.isEmpty() ? "" : " (" + position + ")");
    }
}
