package io.jenkins.plugins.greyrelease.image.dockerfile;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.jenkins.plugins.greyrelease.image.build.BuildContext;
import io.jenkins.plugins.greyrelease.image.build.BuildFailure;
import io.jenkins.plugins.greyrelease.image.dockerfile.JobState.Failed;
import io.jenkins.plugins.greyrelease.image.dockerfile.JobState.Hope;
import io.jenkins.plugins.greyrelease.image.dockerfile.JobState.Runs;
import io.jenkins.plugins.greyrelease.image.dockerfile.JobState.Succeeded;
import io.jenkins.plugins.greyrelease.image.dockerfile.JobState.Waits;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs one build Job to its end, or resumes an existing Job after a restart of the process. Whatever the outcome, the
 * Job and its dependent objects are deleted afterwards.
 *
 * <p>Thread-safe; nothing blocks.
 */
final class BuildJob {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    /** After a container has ended, the rest of its log is available at once unless its node has a problem. */
    private static final Duration REST_OF_LOG = Duration.ofSeconds(20);

    /**
     * How long an image pull may keep failing with the same message. Registry restarts and rate limits are temporary.
     */
    private static final Duration SOME_TIME = Duration.ofMinutes(3);

    /**
     * Extra wait after the Job's own deadline. If no event has arrived by then, the connection to the cluster is
     * considered lost.
     */
    private static final Duration UNHEARD = Duration.ofMinutes(10);

    private final BuildCluster buildCluster;
    private final BuildContext bench;
    private final BuildOrder order;
    private final String name;
    private final JobMaker maker;
    private final LogFollower log;
    private final JobWatch watch;
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final AtomicBoolean ending = new AtomicBoolean();
    private volatile String doing = "asks for the Job";
    private volatile String told = "";
    private volatile boolean there;
    private Scheduler.Timer impatient = () -> {};
    private Scheduler.Timer unheard = () -> {};

    BuildJob(BuildCluster buildCluster, BuildContext bench, BuildOrder order) {
        this.buildCluster = buildCluster;
        this.bench = bench;
        this.order = order;
        this.name = order.name();
        this.maker = new JobMaker(buildCluster, order, () -> !ending.get());
        this.log = new LogFollower(
                buildCluster.member().cluster(), buildCluster.scheduler(), order.redaction(), bench.log());
        this.watch = new JobWatch(buildCluster, name, new Looking());
    }

    String status() {
        return doing;
    }

    /** Names the Job for messages, such as {@code job/grey-build-… in image-builds of cluster build-a}. */
    String place() {
        return Kind.JOB.named(name) + " in " + namespace() + " of cluster "
                + buildCluster.member().name();
    }

    /**
     * Runs the build.
     *
     * @return the container's termination message, which is the image's digest; fails with a {@link BuildFailure}
     */
    CompletableFuture<String> run() {
        bench.halt()
                .onStop(() -> fail("stopped by " + bench.halt().by().orElse("somebody") + "; " + place()
                        + " is deleted, and no tag was set"));
        begin();
        return end;
    }

    private void begin() {
        if (ending.get()) {
            return;
        }
        maker.find().whenComplete((found, failure) -> {
            if (failure != null) {
                fail(failure);
            } else if (found.isEmpty()) {
                create();
            } else if (found.get().getMetadata().getDeletionTimestamp() != null) {
                // The Job of an earlier attempt is being deleted; wait until it is gone.
                buildCluster.scheduler().after(PAUSE, this::begin);
            } else {
                bench.log()
                        .accept("goes on with " + place() + ", which is there already; its log is shown from its"
                                + " beginning");
                furnish(found.get());
            }
        });
    }

    private void create() {
        maker.sweep().whenComplete((swept, failure) -> {
            // Ignore a failure here, because the checks report missing permissions.
            if (failure == null && swept > 0) {
                bench.log()
                        .accept("deleted what was left behind of " + swept
                                + " builds that were begun more than a day ago");
            }
            createNow();
        });
    }

    private void createNow() {
        doing = "looks whether " + buildCluster.member().name() + " can build";
        maker.create().whenComplete((job, failure) -> {
            if (failure != null) {
                fail(failure);
            } else {
                bench.log()
                        .accept("builds with " + place() + " (" + order.where().image() + ")");
                furnish(job);
            }
        });
    }

    private void furnish(Job job) {
        there = true;
        if (ending.get()) {
            // The build was stopped while the request was in flight.
            maker.delete();
            return;
        }
        doing = "sends the files of the build to " + place();
        maker.furnish(job).whenComplete((done, failure) -> {
            if (failure != null) {
                fail(failure);
            } else if (!ending.get()) {
                doing = "waits for " + place() + " to begin";
                unheard = buildCluster
                        .scheduler()
                        .after(
                                order.where().timeout().plus(UNHEARD),
                                () -> fail(
                                        place() + " has not been heard of for longer than its 'timeout'; look whether"
                                                + " the cluster answers"));
                watch.open(job);
            }
        });
    }

    /** Handles the Job's state changes. */
    private final class Looking implements JobWatch.Listener {
        @Override
        public void stands(JobState state) {
            if (ending.get()) {
                return;
            }
            if (state instanceof Waits waits) {
                waits(waits);
            } else if (state instanceof Runs runs) {
                say("");
                impatient.cancel();
                doing = "builds in " + place();
                log.begin(namespace(), runs.pod());
            } else if (state instanceof Succeeded succeeded) {
                read(succeeded.pod(), () -> succeed(succeeded.message()));
            } else if (state instanceof Failed failed) {
                read(failed.pod(), () -> fail(place() + " failed: " + failed.why() + lastLines()));
            }
        }

        @Override
        public void gone() {
            fail("somebody deleted " + place() + " while it was building; run it again");
        }

        @Override
        public void trouble(KubeException why) {
            say("waits for cluster " + buildCluster.member().name() + ": " + why.getMessage());
        }
    }

    private void waits(Waits waits) {
        boolean news = say(waits.why().isEmpty() ? "" : "the build waits: " + waits.why());
        if (waits.hope() == Hope.NO) {
            fail(place() + " cannot begin: " + waits.why());
        } else if (news) {
            impatient.cancel();
            impatient = waits.hope() == Hope.BRIEFLY
                    ? buildCluster.scheduler().after(SOME_TIME, () -> fail(place() + " cannot begin: " + waits.why()))
                    : () -> {};
        }
    }

    /** Logs a message unless it repeats the previous message, and returns whether it differs. */
    private boolean say(String news) {
        if (news.equals(told)) {
            return false;
        }
        told = news;
        if (!news.isEmpty()) {
            bench.log().accept(news);
            doing = news;
        }
        return true;
    }

    /** Reads the log to its end, with a timeout. */
    private void read(String pod, Runnable then) {
        if (!ending.compareAndSet(false, true)) {
            return;
        }
        if (!pod.isEmpty()) {
            log.begin(namespace(), pod);
        }
        AtomicBoolean done = new AtomicBoolean();
        Runnable once = () -> {
            if (done.compareAndSet(false, true)) {
                then.run();
            }
        };
        Scheduler.Timer limit = buildCluster.scheduler().after(REST_OF_LOG, once);
        log.end().whenComplete((read, failure) -> {
            limit.cancel();
            buildCluster.scheduler().execute(once);
        });
    }

    private String lastLines() {
        return log.tail().isEmpty() ? "" : "\nits last lines:\n  " + String.join("\n  ", log.tail());
    }

    private void succeed(String message) {
        leave();
        end.complete(message);
    }

    private void fail(Throwable failure) {
        Throwable cause = Causes.of(failure);
        fail(cause instanceof BuildFailure ? cause.getMessage() : place() + ": " + cause.getMessage());
    }

    private void fail(String why) {
        if (end.isDone()) {
            return;
        }
        ending.set(true);
        leave();
        delete().whenComplete((done, failure) -> end.completeExceptionally(new BuildFailure(
                failure == null || !there
                        ? why
                        : why + "\n(" + place() + " is left behind: " + failure.getMessage() + ")")));
    }

    private void leave() {
        impatient.cancel();
        unheard.cancel();
        log.close();
        watch.close();
    }

    /** Deletes the Job and its dependent objects. Also succeeds if the Job does not exist. */
    CompletableFuture<Void> delete() {
        return maker.delete();
    }

    private String namespace() {
        return order.where().namespace();
    }
}
