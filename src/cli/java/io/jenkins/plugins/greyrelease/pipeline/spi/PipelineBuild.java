package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The build as a whole: what {@code currentBuild} shows and {@code env} changes. On the scheduler's thread. */
public final class PipelineBuild {

    private final Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> assigned = new TreeMap<>();
    private final Map<String, Object> parameters = new LinkedHashMap<>();
    private final Map<String, Workspace> stashes = new TreeMap<>();
    private final Map<Class<?>, Object> shared = new LinkedHashMap<>();
    private final List<String> answered = new ArrayList<>();
    private final Set<String> assumedTexts = new HashSet<>();
    private final Workspace workspace;
    private final Optional<BuildResult> previous;
    private Optional<BuildResult> result = Optional.empty();
    private boolean missedCluster;
    private String description;
    private String displayName;

    /**
     * A build at its start.
     *
     * @param previous result of the build before, if there is one
     */
    public PipelineBuild(Workspace workspace, Optional<BuildResult> previous) {
        this.workspace = workspace;
        this.previous = previous;
    }

    /** The variables that hold everywhere; names ignore case. */
    public Map<String, String> variables() {
        return variables;
    }

    /**
     * Carries out {@code env.NAME = value}. Jenkins stores assignments by their exact spelling and applies them in
     * alphabetical order, so {@code env.tag} wins over {@code env.TAG}, whichever was assigned last.
     */
    public void assign(String name, String value) {
        assigned.put(name, value);
        variables.putAll(assigned);
    }

    /** The build parameters; also variables. */
    public Map<String, Object> parameters() {
        return parameters;
    }

    /** Sets a parameter that has no value yet, as its definition's default does. */
    public void defaultParameter(String name, Object value) {
        Object given = parameters.getOrDefault(name, value);
        boolean flag = value instanceof Boolean && given instanceof String;
        parameters.put(name, flag ? Boolean.valueOf((String) given) : given);
        variables.putIfAbsent(name, String.valueOf(parameters.get(name)));
    }

    /** The files of the build. */
    public Workspace workspace() {
        return workspace;
    }

    /**
     * Whether a missing file may be there in Jenkins: a step was answered that could have made it, or the repository is
     * not at hand.
     */
    public boolean mayHaveMoreFiles() {
        return !answered.isEmpty() || !workspace.isWhole();
    }

    /** Who may have made a missing file, for the log. */
    public String makerOfFiles() {
        return answered.isEmpty() ? "the repository has" : "a command has made";
    }

    /** Whether a step that was answered speaks of a file of that name, and so may have made it. */
    public boolean mayHaveMade(String file) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        return answered.stream().anyMatch(text -> text.contains(name));
    }

    /** A step was answered instead of carried out, with that command or those arguments. */
    public void answered(String text) {
        answered.add(text);
    }

    /** A text stands for a value that nobody knows, such as that of a job's variable. */
    public void assumedText(String text) {
        assumedTexts.add(text);
    }

    /** Whether a text only stands for a value that nobody knows. */
    public boolean isAssumedText(String text) {
        return assumedTexts.contains(text) || assumedTexts.contains(text.split("[.\\[]", 2)[0]);
    }

    /** Files put aside by {@code stash}, by name. */
    public Map<String, Workspace> stashes() {
        return stashes;
    }

    /** State that the calls of one step share within this build; made when first asked for. */
    public <T> T shared(Class<T> type, Supplier<T> first) {
        return type.cast(shared.computeIfAbsent(type, t -> first.get()));
    }

    /** Result of the build before. */
    public Optional<BuildResult> previous() {
        return previous;
    }

    /** The result, if something has set it; a build without one is a success so far. */
    public Optional<BuildResult> result() {
        return result;
    }

    /** Makes the result at least this bad; it never gets better, as in Jenkins. */
    public void worsen(BuildResult at) {
        result = Optional.of(result.map(at::worse).orElse(at));
    }

    /** Records that a step made the build unstable because it could not reach a cluster. */
    public void missCluster() {
        missedCluster = true;
    }

    /** Whether {@link #missCluster} was called. */
    public boolean hasMissedCluster() {
        return missedCluster;
    }

    /** Sets the result whatever it was: for {@code post}, which shows the result that is to be expected. */
    public void force(BuildResult exactly) {
        result = Optional.of(exactly);
    }

    /** Sets or unsets the result: the end of what {@link #force} began. */
    public void restore(Optional<BuildResult> before) {
        result = before;
    }

    /** What the build page says; may be null. */
    public String description() {
        return description;
    }

    /** Sets what the build page says. */
    public void describe(String text) {
        description = text;
    }

    /** The build's name; may be null if nobody set it. */
    public String displayName() {
        return displayName;
    }

    /** Sets the build's name. */
    public void rename(String name) {
        displayName = name;
    }
}
