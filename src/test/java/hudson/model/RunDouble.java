package hudson.model;

import hudson.scm.ChangeLogSet;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import jenkins.scm.RunWithSCM;

/** A fake run whose result is always SUCCESS. */
public final class RunDouble extends Run<JobDouble, RunDouble> implements RunWithSCM<JobDouble, RunDouble> {
    public final List<Cause> causes = new ArrayList<>();
    public final List<ChangeLogSet<? extends ChangeLogSet.Entry>> changes = new ArrayList<>();
    /** The previous run, or null if there was none or it was deleted. */
    public RunDouble previous;

    private final JobDouble job;
    private final int number;

    public RunDouble(JobDouble job, int number) {
        this.job = job;
        this.number = number;
    }

    /** Marks this run as triggered by a run of another job. */
    public void startedBy(RunDouble upstream) {
        causes.add(new Cause.UpstreamCause() {
            @Override
            public Run<?, ?> getUpstreamRun() {
                return upstream;
            }

            @Override
            public List<Cause> getUpstreamCauses() {
                return upstream.causes;
            }
        });
    }

    /** Marks this run as started by a user. */
    public void startedBy(String user) {
        causes.add(new Cause.UserIdCause() {
            @Override
            public String getUserId() {
                return user;
            }
        });
    }

    @Override
    public JobDouble getParent() {
        return job;
    }

    @Override
    public int getNumber() {
        return number;
    }

    @Override
    public File getRootDir() {
        return new File(job.getRootDir(), "builds/" + number);
    }

    @Override
    public String getExternalizableId() {
        return job.name() + "#" + number;
    }

    @Override
    public List<Cause> getCauses() {
        return causes;
    }

    @Override
    public RunDouble getPreviousBuild() {
        return previous;
    }

    @Override
    public Result getResult() {
        return Result.SUCCESS;
    }

    @Override
    public List<ChangeLogSet<? extends ChangeLogSet.Entry>> getChangeSets() {
        return changes;
    }
}
