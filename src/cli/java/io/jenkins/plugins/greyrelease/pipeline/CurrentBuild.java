package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.AssumedValue;
import io.jenkins.plugins.greyrelease.pipeline.spi.BuildResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.PipelineBuild;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The global {@code currentBuild}. Public methods are what Jenkinsfiles can use. */
public final class CurrentBuild {

    private static final AssumedValue USER = AssumedValue.of(
            "cause",
            Map.of("shortDescription", "Started by a rehearsal", "userId", "rehearsal", "userName", "rehearsal"));

    private final PipelineEngine engine;
    private final Duration started;
    private final long startMillis;

    CurrentBuild(PipelineEngine engine) {
        this.engine = engine;
        this.started = engine.scheduler().elapsed();
        this.startMillis = engine.scheduler().now().toEpochMilli();
    }

    private PipelineBuild build() {
        return engine.build();
    }

    /** The result so far, null if nothing has set one. */
    public String getResult() {
        return build().result().map(BuildResult::name).orElse(null);
    }

    /** Makes the result worse; never better. A word that Jenkins does not know is a failure, as there. */
    public void setResult(String name) {
        if (name != null) {
            BuildResult result = BuildResult.fromString(name);
            if (result.compareTo(build().result().orElse(BuildResult.SUCCESS)) > 0) {
                engine.scope().marks().addAssigned(result);
            }
            build().worsen(result);
        }
    }

    /** The result so far, SUCCESS if nothing has set one. */
    public String getCurrentResult() {
        return build().result().orElse(BuildResult.SUCCESS).name();
    }

    /** Whether the result so far is at least as good. */
    public boolean resultIsBetterOrEqualTo(String other) {
        return BuildResult.valueOf(getCurrentResult()).compareTo(BuildResult.fromString(other)) <= 0;
    }

    /** Whether the result so far is at least as bad. */
    public boolean resultIsWorseOrEqualTo(String other) {
        return BuildResult.valueOf(getCurrentResult()).compareTo(BuildResult.fromString(other)) >= 0;
    }

    /** What the build page says. */
    public String getDescription() {
        return build().description();
    }

    /** Sets what the build page says. */
    public void setDescription(String text) {
        build().describe(text);
    }

    /** The build's name, {@code #1} unless set. */
    public String getDisplayName() {
        return build().displayName() == null ? "#1" : build().displayName();
    }

    /** Sets the build's name. */
    public void setDisplayName(String name) {
        build().rename(name);
    }

    /** Always the first build. */
    public int getNumber() {
        return 1;
    }

    /** As text. */
    public String getId() {
        return "1";
    }

    /** Job and build. */
    public String getFullDisplayName() {
        return getProjectName() + " " + getDisplayName();
    }

    /** The job's name. */
    public String getProjectName() {
        return build().variables().get("JOB_NAME");
    }

    /** As {@link #getProjectName()}: there are no folders. */
    public String getFullProjectName() {
        return getProjectName();
    }

    /** An address that leads nowhere. */
    public String getAbsoluteUrl() {
        return build().variables().get("BUILD_URL");
    }

    /** Milliseconds since the start, in virtual time. */
    public long getDuration() {
        return engine.scheduler().elapsed().minus(started).toMillis();
    }

    /** {@link #getDuration()} for people. */
    public String getDurationString() {
        return Duration.ofMillis(getDuration()) + " and counting";
    }

    /** The virtual moment of the start, in milliseconds since 1970. */
    public long getStartTimeInMillis() {
        return startMillis;
    }

    /** As {@link #getStartTimeInMillis()}: nothing waits in a queue. */
    public long getTimeInMillis() {
        return startMillis;
    }

    /** A rehearsal knows no changes. */
    public List<Object> getChangeSets() {
        return List.of();
    }

    /** Started by somebody. */
    public List<AssumedValue> getBuildCauses() {
        return List.of(USER);
    }

    /** As {@link #getBuildCauses()} for causes of that type: only a person has started it. */
    public List<AssumedValue> getBuildCauses(Object type) {
        return String.valueOf(type).contains("UserIdCause") ? getBuildCauses() : List.of();
    }

    /** Nothing has started it but a person. */
    public List<Object> getUpstreamBuilds() {
        return List.of();
    }

    /** The variables that the build itself has set. */
    public Map<String, String> getBuildVariables() {
        return Map.copyOf(build().variables());
    }

    /** A build is kept or not: it makes no difference here. */
    public void setKeepLog(boolean keep) {
        // as above
    }

    /** Jenkins' own object of the build, of which nobody knows anything here. */
    public AssumedValue getRawBuild() {
        return AssumedValue.of("rawBuild", Map.of("number", getNumber(), "url", "job/" + getProjectName() + "/1/"));
    }

    /** The build before: its {@code result} only; null if there is none. */
    public AssumedValue getPreviousBuild() {
        Optional<BuildResult> before = build().previous();
        return before.map(r -> AssumedValue.of(
                        "previousBuild", Map.of("result", r.name(), "currentResult", r.name(), "number", 0)))
                .orElse(null);
    }

    /** As {@link #getPreviousBuild()}: that build has ended. */
    public AssumedValue getPreviousCompletedBuild() {
        return getPreviousBuild();
    }

    /** As above. */
    public AssumedValue getPreviousBuiltBuild() {
        return getPreviousBuild();
    }

    /** The build before if it went well. */
    public AssumedValue getPreviousSuccessfulBuild() {
        return build().previous().filter(BuildResult.SUCCESS::equals).isPresent() ? getPreviousBuild() : null;
    }

    /** The build before if it failed. */
    public AssumedValue getPreviousFailedBuild() {
        return build().previous().filter(BuildResult.FAILURE::equals).isPresent() ? getPreviousBuild() : null;
    }

    /** None runs beside this one. */
    public AssumedValue getPreviousBuildInProgress() {
        return null;
    }

    /** None follows. */
    public AssumedValue getNextBuild() {
        return null;
    }
}
