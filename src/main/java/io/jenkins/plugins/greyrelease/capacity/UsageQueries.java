package io.jenkins.plugins.greyrelease.capacity;

import java.util.List;

/**
 * The PromQL queries for one day of pod usage in one cluster. They use the metric names of cAdvisor and
 * kube-state-metrics. Each query covers all apps. The server aggregates the pods of each version, so the result has one
 * series per container and version.
 *
 * @param cluster a label matcher for the cluster, with a trailing comma; empty if the server has only this cluster
 * @param namespaces the namespaces to query; empty for all namespaces
 */
record UsageQueries(String cluster, List<String> namespaces) {
    /**
     * The name of the label that identifies a version. Its value is the name prefix shared by the version's pods:
     * {@code cart-79445f78d9-} for the pod {@code cart-79445f78d9-abcde}.
     */
    static final String VERSION = "version";

    /** The label that identifies each series in the result of {@link #nodes}. */
    static final String MEASURE_LABEL = "what";

    static final String CORES = "cores";
    static final String CORES_USED = "cores used";
    static final String MEMORY = "memory";
    static final String MEMORY_USED = "memory used";

    /** With this quantile, the busiest pod can use more than the recommended CPU request for up to 5 % of the time. */
    private static final String QUANTILE = "0.95";

    /**
     * Matches Deployment pods by their random five-character suffix. Excludes CronJob pods, which have a timestamp
     * before the suffix. The timestamp counts minutes and starts with a digit from 0 to 3 until the year 2046. A pod
     * template hash can also consist of eight digits, but it contains only the digits 4 to 9.
     */
    private static final String PODS = "pod=~\".+[bcdfghjklmnpqrstvwxz2456789]{5}\",pod!~\".+-[0-3][0-9]{7}-.{5}\"";

    /** Excludes cAdvisor's pod-level totals and the pause container. */
    static final String CONTAINERS = "container!=\"\",container!=\"POD\"";

    private String selector() {
        return labelSelector("");
    }

    /** @param extraMatchers additional matchers, each with a trailing comma */
    private String labelSelector(String extraMatchers) {
        String where = namespaces.isEmpty() ? "" : "namespace=~\"" + String.join("|", namespaces) + "\",";
        return "{" + extraMatchers + cluster + where + PODS + "," + CONTAINERS + "}";
    }

    private static String byVersion(String aggregation, String labels, String series) {
        return aggregation + " by (namespace," + VERSION + labels + ") (label_replace(" + series + ",\"" + VERSION
                + "\",\"$1\",\"pod\",\"(.+).{5}\"))";
    }

    private static String byContainer(String aggregation, String series) {
        return byVersion(aggregation, ",container", series);
    }

    /** Returns the query for a metric. */
    String of(UsageMetric metric) {
        return switch (metric) {
            case CPU -> cpu();
            case MEMORY -> memory();
            case DISK -> disk();
            case RESTARTS -> byContainer("sum", restarted()) + " > 0";
            case KILLED -> killed();
        };
    }

    /**
     * Returns the query for CPU usage in cores. The query first finds the five-minute CPU rate of the busiest pod. It
     * then computes the 95th percentile of that rate over the day.
     */
    private String cpu() {
        return "quantile_over_time(" + QUANTILE + ",("
                + byContainer("max", "rate(container_cpu_usage_seconds_total" + selector() + "[5m])") + ")[1d:5m])";
    }

    /** The peak working set of any pod, in bytes. */
    private String memory() {
        return byContainer("max", "max_over_time(container_memory_working_set_bytes" + selector() + "[1d])");
    }

    /** The bytes read from and written to disk. */
    private String disk() {
        return byContainer(
                "sum",
                named("increase(container_fs_reads_bytes_total" + selector() + "[1d])", "read") + " or "
                        + named("increase(container_fs_writes_bytes_total" + selector() + "[1d])", "written"));
    }

    /** The restarts of containers whose last termination was an OOM kill. */
    private String killed() {
        return byContainer(
                        "sum",
                        "(" + restarted() + " > 0) and on (namespace,pod,container) max_over_time("
                                + "kube_pod_container_status_last_terminated_reason"
                                + labelSelector("reason=\"OOMKilled\",")
                                + "[1d]) > 0")
                + " > 0";
    }

    private String restarted() {
        return "increase(kube_pod_container_status_restarts_total" + selector() + "[1d])";
    }

    /** The total cores used by the pods of each version, averaged over the preceding hour. */
    String hours() {
        return byVersion("sum", "", "rate(container_cpu_usage_seconds_total" + selector() + "[1h])");
    }

    /** The total node capacity, and the usage of all pods in the preceding hour. See {@link #MEASURE_LABEL}. */
    String nodes() {
        String all = "{" + cluster + CONTAINERS + "}";
        String machines = cluster.isEmpty() ? "" : "{" + cluster.replaceFirst(",$", "") + "}";
        return String.join(
                " or ",
                named("sum(machine_cpu_cores" + machines + ")", CORES),
                named("sum(machine_memory_bytes" + machines + ")", MEMORY),
                named("sum(rate(container_cpu_usage_seconds_total" + all + "[1h]))", CORES_USED),
                named("sum(container_memory_working_set_bytes" + all + ")", MEMORY_USED));
    }

    private static String named(String series, String measure) {
        return "label_replace(" + series + ",\"" + MEASURE_LABEL + "\",\"" + measure + "\",\"\",\"\")";
    }

    /** Counts the containers on a server, grouped by the label that identifies the cluster. */
    static String clusters(String label) {
        return "count by (" + label + ") (last_over_time(container_memory_working_set_bytes{" + CONTAINERS + "}[1d]))";
    }
}
