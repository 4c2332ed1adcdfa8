package io.jenkins.plugins.greyrelease.jenkins.stage;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;

/** The part of a release that one stage shows. Not thread-safe. */
final class Phase implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int MAX_NAMED_CLUSTERS = 3;

    enum Kind {
        PREFLIGHT,
        BATCH,
        ROLLBACK,
        RESULT
    }

    /** The state of a batch. */
    enum Progress {
        STARTING,
        CHECKING,
        /** The batch has passed or failed. */
        JUDGED
    }

    final Kind kind;
    /** Counted from 1; 0 unless the phase is a batch. */
    int batch;

    final LinkedHashSet<String> clusters = new LinkedHashSet<>();
    /** The log lines that have not been written yet. */
    private final ArrayList<String> lines = new ArrayList<>();

    /** The stage's name without the app or the clusters, such as {@code batch 1/3}. */
    String title;

    Progress progress = Progress.STARTING;
    /** Whether the release has requested a check that has not started yet. */
    boolean isCheckDue;

    boolean hasRunCheck;
    /**
     * The error of the stage, or null. The last stage uses it only if the step fails. It never quotes the release,
     * because Jenkins masks secrets only in logs.
     */
    @CheckForNull
    String failure;

    Phase(Kind kind, String title) {
        this.kind = kind;
        this.title = title;
    }

    void assign(int number, List<String> names) {
        batch = number;
        title = "batch " + number;
        clusters.clear();
        clusters.addAll(names);
    }

    /**
     * Returns the stage's name. The name is never a plain word such as "Rollback", because Declarative Pipeline finds
     * its own stages by name.
     */
    String name(String app) {
        return (kind == Kind.BATCH ? describe(clusters) : app) + ": " + title;
    }

    private static String describe(Collection<String> clusters) {
        String named = clusters.stream().limit(MAX_NAMED_CLUSTERS).collect(Collectors.joining(", "));
        int more = clusters.size() - MAX_NAMED_CLUSTERS;
        return more > 0 ? named + " and " + more + " more" : named;
    }

    /** The label of the step that shows the log. It names the batch, because Blue Ocean can hide the stage. */
    String activity() {
        return switch (kind) {
            case PREFLIGHT -> "Preflight and plan";
            case BATCH -> (hasRunCheck ? "Finish" : "Start") + " batch " + batch + " in " + describe(clusters);
            case ROLLBACK -> "Restore the old version";
            case RESULT -> "Result of the release";
        };
    }

    void add(String line) {
        lines.add(line);
    }

    /** Removes and returns the lines that have not been written yet. */
    List<String> takeLines() {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }
}
