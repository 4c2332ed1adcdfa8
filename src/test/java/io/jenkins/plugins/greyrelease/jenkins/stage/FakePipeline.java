package io.jenkins.plugins.greyrelease.jenkins.stage;

import com.google.common.util.concurrent.ListenableFuture;
import hudson.model.Result;
import java.util.ArrayList;
import java.util.List;
import org.jenkinsci.plugins.workflow.steps.BodyExecution;
import org.jenkinsci.plugins.workflow.steps.BodyExecutionCallback;
import org.jenkinsci.plugins.workflow.steps.BodyInvoker;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/** Does what {@code ReleaseScript.groovy} does in Jenkins, but only when the test calls {@link #run()}. */
final class FakePipeline implements StagedRelease {
    private static final long serialVersionUID = 1L;

    final ReleaseStages stages = new ReleaseStages(this, "cart");
    final Step release = new Step();
    /** Each finished stage as "name [lines]", followed by "failed" or "unstable" if that applies. */
    final List<String> finished = new ArrayList<>();

    final List<Throwable> stops = new ArrayList<>();
    Throwable lastError;
    String name;
    boolean isMarkedFailed;

    private BodyExecutionCallback requested;
    private BodyExecutionCallback stage;
    private BodyExecutionCallback check;
    private Step progress;
    private List<String> lines;
    private boolean isUnstable;

    FakePipeline() {
        stages.open();
    }

    /** Continues until the pipeline has to wait for the release or for a check. */
    void run() {
        while (check == null && (requested != null || stage != null && (progress == null || progress.isDone))) {
            if (requested != null) {
                stage = requested;
                requested = null;
                lines = new ArrayList<>();
                stage.onStart(release);
                name = stages.name();
            } else if (progress == null) {
                progress = new Step();
                stages.show(progress);
            } else if (Boolean.TRUE.equals(progress.value)) {
                progress = null;
                stages.check(new Step());
            } else {
                endStage(progress.failure);
            }
        }
    }

    /** Ends the running stage, as an exception in its body does. */
    void endStage(Throwable thrown) {
        finished.add(name + " " + lines + (thrown != null ? " failed" : isUnstable ? " unstable" : ""));
        BodyExecutionCallback ended = stage;
        lastError = thrown;
        stage = null;
        progress = null;
        if (thrown == null) {
            ended.onSuccess(release, null);
        } else {
            ended.onFailure(release, thrown);
        }
    }

    /** Ends the check, but does not continue the pipeline. */
    void endCheck() {
        check.onSuccess(release, null);
        check = null;
    }

    List<String> lines() {
        return lines;
    }

    @Override
    public StepContext getContext() {
        return release;
    }

    @Override
    public String getStatus() {
        return "in progress";
    }

    @Override
    public void stop(Throwable cause) {
        stops.add(cause);
        stages.interrupted(cause);
    }

    @Override
    public void markFailed(Throwable failure) {
        isMarkedFailed = true;
    }

    @Override
    public void log(StepContext step, String line) {
        (step == release ? release.lines : lines).add(line);
    }

    @Override
    public boolean startCheck(StepContext step, BodyExecutionCallback first) {
        check = first;
        return true;
    }

    final class Step extends StepContext implements ProgressLog {
        private static final long serialVersionUID = 1L;

        final List<String> lines = new ArrayList<>();
        boolean isDone;
        Object value;
        Throwable failure;

        @Override
        public void onSuccess(Object result) {
            isDone = true;
            value = result;
        }

        @Override
        public void onFailure(Throwable thrown) {
            isDone = true;
            failure = thrown;
        }

        @Override
        public BodyInvoker newBodyInvoker() {
            return new Invoker();
        }

        @Override
        public StepContext context() {
            return this;
        }

        @Override
        public void label(String stageName, String stepName) {
            name = stageName;
        }

        @Override
        public void mark(Result result) {
            isUnstable = true;
        }

        @Override
        public <T> T get(Class<T> key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public ListenableFuture<Void> saveState() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setResult(Result result) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    private final class Invoker extends BodyInvoker {
        @Override
        public BodyInvoker withContext(Object override) {
            return this;
        }

        @Override
        public BodyInvoker withDisplayName(String label) {
            return this;
        }

        @Override
        public BodyInvoker withCallback(BodyExecutionCallback callback) {
            requested = callback;
            return this;
        }

        @Override
        public BodyExecution start() {
            return null;
        }
    }
}
