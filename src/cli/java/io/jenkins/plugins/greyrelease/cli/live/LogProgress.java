package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.rehearsal.RehearsalProgress;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.io.PrintWriter;
import java.time.Duration;

/** Prints progress as plain lines prefixed with the virtual time, for logs and files. */
public final class LogProgress implements RehearsalProgress {
    private final PrintWriter out;

    public LogProgress(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void log(Duration at, String line) {
        line.lines().forEach(each -> out.println(stamp(at) + each));
    }

    @Override
    public void mark(Mark mark) {
        if (mark.kind() == Mark.Kind.FAULT) {
            out.println(stamp(mark.at()) + "[" + (mark.cluster() == null ? "all" : mark.cluster()) + "] fault: "
                    + mark.text());
        } else if (mark.kind() == Mark.Kind.NOTE && mark.cluster() == null) {
            out.println(stamp(mark.at()) + mark.text());
        }
    }

    static String stamp(Duration at) {
        return String.format("%8s  ", Durations.clock(at));
    }
}
