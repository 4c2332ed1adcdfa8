package io.jenkins.plugins.greyrelease.kube.fleet;

import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.yaml.YamlFields;
import java.time.Duration;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Parses the settings for the test environments of a cluster. */
final class EnvironmentsReader {

    private static final Pattern PREFIX = Pattern.compile("(?!kube-)[a-z][a-z0-9-]{0,18}-");
    private static final Pattern RESOURCE = Pattern.compile("[a-z][\\w./-]{0,252}");
    private static final int MAX_COUNT = 1000;
    private static final Duration MAX_KEEP = Duration.ofDays(90);

    private EnvironmentsReader() {}

    static EnvironmentsSpec read(YamlFields fields) {
        EnvironmentsSpec defaults = EnvironmentsSpec.DEFAULT;
        String prefix = fields.required("prefix");
        if (!prefix.isEmpty() && !PREFIX.matcher(prefix).matches()) {
            fields.bad(
                    "prefix",
                    "'" + prefix + "' is not a valid prefix. Use up to 20 lower-case letters, digits and '-', start"
                            + " with a letter and end with '-', as in env-. Kubernetes reserves kube-");
        }
        SortedMap<String, String> quota = quota(fields);
        int maxCount = fields.integer("maxCount", defaults.maxCount(), 1, MAX_COUNT);
        Duration maxKeep = maxKeep(fields);
        String domain = fields.text("clusterDomain").orElse(defaults.clusterDomain());
        if (!NamePatterns.NAME.matcher(domain).matches()) {
            fields.bad(
                    "clusterDomain", "'" + domain + "' is not a valid DNS domain. Use a value such as cluster.local");
        }
        fields.end();
        return new EnvironmentsSpec(prefix, quota, maxCount, maxKeep, domain);
    }

    private static SortedMap<String, String> quota(YamlFields fields) {
        SortedMap<String, String> quota = fields.map("quota");
        if (quota.isEmpty()) {
            fields.bad("quota", "is required. Set at least one limit, such as requests.cpu, requests.memory or pods");
        }
        quota.forEach((resource, amount) -> {
            if (!RESOURCE.matcher(resource).matches()) {
                fields.bad("quota", "'" + resource + "' is not a valid resource name. Use a name such as requests.cpu");
            } else if (!isAmount(amount)) {
                fields.bad("quota", "'" + amount + "' is not a valid quantity. Use a value such as 16, 500m or 64Gi");
            }
        });
        return quota;
    }

    private static boolean isAmount(String text) {
        try {
            return Quantity.parse(text).getNumericalAmount().signum() >= 0;
        } catch (IllegalArgumentException | ArithmeticException e) {
            return false;
        }
    }

    private static Duration maxKeep(YamlFields fields) {
        try {
            Duration time = fields.text("maxKeep").map(Durations::parse).orElse(EnvironmentsSpec.DEFAULT.maxKeep());
            if (time.compareTo(MAX_KEEP) > 0) {
                fields.bad("maxKeep", "must be at most 90d");
            }
            return time;
        } catch (IllegalArgumentException e) {
            fields.bad("maxKeep", e.getMessage());
            return EnvironmentsSpec.DEFAULT.maxKeep();
        }
    }
}
