package io.jenkins.plugins.greyrelease.simulator.fault;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * A fault to inject into a rehearsal, as specified by {@code --fault}. {@link FaultSyntax} parses and documents the
 * syntax.
 */
public sealed interface FaultSpec {

    /** The fault's timing and cluster. */
    When when();

    /** A description for logs, such as {@code cluster gd9-b is down}. */
    String describe();

    /**
     * The app whose batches trigger the fault, as {@code namespace/name}. If empty, the batches of any app trigger it.
     */
    default Optional<String> app() {
        return Optional.empty();
    }

    /** The condition that starts a fault. */
    sealed interface Trigger {}

    /** Triggers at a virtual time after the start of the rehearsal. */
    record At(Duration time) implements Trigger {}

    /**
     * Triggers when the given batch starts in the fault's cluster. If the fault does not name a cluster, it triggers
     * when the batch starts in any cluster.
     *
     * @param number the batch number, 1 or more
     */
    record AtBatch(int number) implements Trigger {}

    /**
     * The timing and scope of a fault.
     *
     * @param trigger the condition that starts the fault
     * @param lasting the duration of the fault, or empty if it lasts until the rehearsal ends
     * @param cluster the affected cluster, or empty for every cluster
     */
    record When(Trigger trigger, Optional<Duration> lasting, Optional<String> cluster) {
        /** Active in all clusters for the whole rehearsal. */
        public static final When ALWAYS = new When(new At(Duration.ZERO), Optional.empty(), Optional.empty());
    }

    /** The ways in which the new image can be broken. */
    enum Broken {
        NEVER_PULLS,
        NEVER_READY,
        CRASHES,
        INIT_FAILS,
        LOGS_ERRORS
    }

    /**
     * The new image is broken.
     *
     * @param after how long a container runs before it crashes, or zero if the fault is not a crash
     */
    record BrokenImage(Broken how, Duration after, When when) implements FaultSpec {
        @Override
        public String describe() {
            return switch (how) {
                case NEVER_PULLS -> "the new image cannot be pulled";
                case NEVER_READY -> "pods of the new image never become ready";
                case LOGS_ERRORS -> "the new image writes errors to its log";
                case INIT_FAILS -> "an init container of the new version fails";
                case CRASHES -> "the new image crashes after " + FaultSyntax.format(after);
            };
        }
    }

    /** The new image takes the given time to start. */
    record SlowStart(Duration startUp, When when) implements FaultSpec {
        @Override
        public String describe() {
            return "the new image takes " + FaultSyntax.format(startUp) + " to start";
        }
    }

    /** Nodes go down. The nodes that run the most pods of the app are chosen first. */
    record NodeLoss(int nodes, When when) implements FaultSpec {
        @Override
        public String describe() {
            return nodes == 1 ? "a node goes down" : nodes + " nodes go down";
        }
    }

    /** The cluster in {@link #when} is unreachable, but its pods keep running. */
    record ClusterDown(When when) implements FaultSpec {
        @Override
        public String describe() {
            return "cluster " + when.cluster().orElseThrow() + " is unreachable";
        }
    }

    /** Every API call has the given extra latency. */
    record SlowApi(Duration extra, When when) implements FaultSpec {
        @Override
        public String describe() {
            return "the API server has " + FaultSyntax.format(extra) + " of additional latency";
        }
    }

    /** Admission webhooks delay every write by the given time. */
    record SlowWrites(Duration length, When when) implements FaultSpec {
        @Override
        public String describe() {
            return "admission webhooks delay every write by " + FaultSyntax.format(length);
        }
    }

    /** The error response to inject. HTTP 404 simulates an error from a proxy in front of the API server. */
    enum ErrorResponse {
        NOT_THERE("404"),
        /** Writes fail with HTTP 409. */
        CONFLICT("409"),
        /** 429 with Retry-After. */
        TOO_MANY_REQUESTS("429"),
        /** An internal server error (500). */
        SERVER_ERROR("500"),
        /** The server applies the write, but the client receives no response. */
        TIMEOUT("timeout");

        private final String written;

        ErrorResponse(String written) {
            this.written = written;
        }

        /** The name of this error response in {@code --fault}. */
        public String written() {
            return written;
        }
    }

    /**
     * Some API calls fail.
     *
     * @param rate the fraction of calls, greater than 0 and at most 1
     */
    record ApiErrors(ErrorResponse answer, double rate, When when) implements FaultSpec {
        @Override
        public String describe() {
            return Math.round(rate * 100) + " % of API requests fail with " + answer.written();
        }
    }

    /** A ResourceQuota restricts the number of pods in the namespace. */
    record Quota(int pods, When when) implements FaultSpec {
        @Override
        public String describe() {
            return "a ResourceQuota limits the namespace to " + pods + " pods";
        }
    }

    /** The changes that another client can make to the app. */
    enum EditKind {
        /** Scales the stable Deployment. */
        SCALE("scales the app to %d replicas"),
        /** Changes the stable Deployment's image. */
        IMAGE("changes the app's image"),
        /** Adds a label to the stable Deployment's pod template. */
        LABELS("adds a label to the app's pods"),
        /** Pauses the stable Deployment. */
        PAUSE("pauses the Deployment"),
        /** Deletes the stable Deployment. */
        DELETE("deletes the app's workload"),
        /** Deletes the canary Deployment. */
        DELETE_CANARY("deletes the canary"),
        /** Changes the HPA's maxReplicas. */
        HPA_MAX("sets the autoscaler's maxReplicas to %d"),
        /** Deletes the HPA. */
        HPA_DELETE("deletes the autoscaler");

        private final String description;

        EditKind(String description) {
            this.description = description;
        }

        String description() {
            return description;
        }

        /** The name of this edit in {@code --fault}, such as {@code hpa-max}. */
        public String written() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Whether this edit takes a numeric argument. */
        public boolean takesNumber() {
            return this == SCALE || this == HPA_MAX;
        }
    }

    /**
     * Another client changes the app.
     *
     * @param number the new value of {@code replicas} or {@code maxReplicas}, or 0 if not applicable
     * @param app the app as {@code namespace/name}, or empty for every app being released
     */
    record Edit(EditKind kind, int number, When when, Optional<String> app) implements FaultSpec {

        /** Creates an edit that applies to every app that is being released. */
        public Edit(EditKind kind, int number, When when) {
            this(kind, number, when, Optional.empty());
        }

        /** Returns a copy that applies only to the given app, as {@code namespace/name}. */
        public Edit of(String appName) {
            return new Edit(kind, number, when, Optional.of(appName));
        }

        @Override
        public String describe() {
            return "another client " + kind.description().formatted(number)
                    + app.map(name -> " (" + name + ")").orElse("");
        }
    }

    /** The commands that an operator can give to releases in progress. */
    enum OperatorCommand {
        PAUSE,
        RESUME,
        PROMOTE,
        ROLLBACK,
        ABORT;

        /** The name of this command in {@code --fault}. */
        public String written() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * An operator sends a command to the releases in progress. If the command is "pause" and the fault has a duration,
     * the operator resumes the releases after that duration.
     */
    record Operate(OperatorCommand order, When when) implements FaultSpec {
        @Override
        public String describe() {
            return "an operator sends the command '" + order.written() + "'";
        }
    }

    /** The failures of external systems. */
    enum ServiceFailure {
        SONAR_ERROR("sonar", "error", "the SonarQube quality gate fails"),
        SONAR_NONE("sonar", "none", "no SonarQube project has a quality gate"),
        SONAR_PENDING("sonar", "pending", "SonarQube analyses stay pending"),
        SONAR_DOWN("sonar", "down", "SonarQube is down for maintenance"),
        JIRA_CLOSED("jira", "closed", "another user closes every Jira ticket"),
        JIRA_DOWN("jira", "down", "Jira is down for maintenance"),
        GITLAB_DOWN("gitlab", "down", "GitLab is down for maintenance"),
        METRICS_ERRORS("metrics", "errors", "5 % of the new version's responses are errors"),
        METRICS_DOWN("metrics", "down", "Prometheus and other metric sources are unavailable"),
        NOTIFY_DOWN("notify", "down", "notification receivers are unavailable");

        private final String system;
        private final String written;
        private final String summary;

        ServiceFailure(String system, String written, String description) {
            this.system = system;
            this.written = written;
            this.summary = description;
        }

        /** The name of the failing system in {@code --fault}, such as {@code sonar}. */
        public String system() {
            return system;
        }

        /** The value after {@code =} in {@code --fault}. */
        public String written() {
            return written;
        }
    }

    /** A failure of an external system other than a cluster. */
    record ServiceFault(ServiceFailure failure, When when) implements FaultSpec {
        @Override
        public String describe() {
            return failure.summary;
        }
    }

    /**
     * A failure of a registry.
     *
     * @param registry the registry's name in the fleet
     */
    record Registry(RegistryFault fault, String registry, When when) implements FaultSpec {
        @Override
        public String describe() {
            return fault.describe(registry);
        }
    }

    /** The load on the app is multiplied by {@code factor}. */
    record LoadSpike(double factor, When when) implements FaultSpec {
        @Override
        public String describe() {
            return "the load is multiplied by " + FaultSyntax.format(factor);
        }
    }
}
