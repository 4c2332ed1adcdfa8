package io.jenkins.plugins.greyrelease.release.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ConfigDiff;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.release.template.TemplateDiff;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Describes a {@link Journal} for plans and approvals. The values of Secrets are never shown. */
public final class JournalDiff {
    private static final String WITHOUT_BATCHES = "created, and not released in batches";

    private JournalDiff() {}

    /** Returns one line for each changed field. Each line starts with the name of its object. */
    public static List<String> of(Journal journal) {
        List<String> lines = new ArrayList<>(
                journal.installs()
                        ? List.of(journal.workload().named() + ": installed for the first time")
                        : List.of());
        // A log shows only the first lines, and they should tell whose pods are replaced.
        journal.followers().stream()
                .filter(each -> each.changes() || journal.helmPlan().isEmpty())
                .forEach(each -> lines.add(each.fields().named()
                        + (each.limits().surgeLimits().recreates()
                                ? ": recreated in the first batch, with downtime"
                                : ": released in the same batches")
                        + (each.changes() ? "" : " if the command changes it") + " ("
                        + CountText.of(each.limits().desired(), "pod") + ")"));
        lines(journal.workload()).stream()
                .filter(line -> journal.helmPlan().isEmpty() && !line.endsWith(": " + WITHOUT_BATCHES))
                .forEach(lines::add);
        for (Follower follower : journal.followers()) {
            String named = follower.fields().named() + ": ";
            TemplateDiff.of(follower.oldTemplate(), follower.newTemplate()).forEach(line -> lines.add(named + line));
            lines.addAll(lines(follower.fields()));
        }
        journal.objects().forEach(each -> lines.addAll(lines(each)));
        journal.helmPlan().ifPresent(plan -> lines.addAll(plan.diff()));
        return lines;
    }

    /** Returns the lines for one object. */
    public static List<String> lines(ObjectChange change) {
        ObjectNode before = shown(change.before());
        // The admitted content of a new object would add every default value.
        ObjectNode after = shown(change.creates() ? change.after() : change.admitted());
        List<String> lines = new ArrayList<>();
        if (change.creates()) {
            lines.add(change.hasPods() ? WITHOUT_BATCHES : "created");
        }
        if (change.kind().equals(Kind.SECRET)) {
            lines.addAll(keys(before, after));
        } else if (change.kind().equals(Kind.CONFIG_MAP)) {
            lines.addAll(files(before, after));
        }
        if (change.kind().equals(Kind.SECRET) || change.kind().equals(Kind.CONFIG_MAP)) {
            List.of(before, after).forEach(each -> each.remove(List.of("data", "binaryData")));
        }
        lines.addAll(TemplateDiff.ofJson(before, after).stream()
                .filter(line -> !line.endsWith(" metadata: {}"))
                .toList());
        return lines.stream().map(line -> change.named() + ": " + line).toList();
    }

    private static ObjectNode shown(ObjectNode content) {
        ObjectNode shown = content.deepCopy();
        FieldPath.LAST_APPLIED.remove(shown);
        FieldPath.APPLIED_BY.remove(shown);
        shown.remove(List.of("apiVersion", "kind"));
        shown.withObjectProperty("metadata").remove(List.of("name", "namespace"));
        return shown;
    }

    private static List<String> keys(JsonNode before, JsonNode after) {
        return FieldPath.differing(before.path("data"), after.path("data")).stream()
                .filter(path -> !path.names().isEmpty())
                .map(path -> "key " + path.names().get(0)
                        + (path.in(before.path("data")).isMissingNode()
                                ? " added"
                                : path.in(after.path("data")).isMissingNode() ? " removed" : " changed"))
                .toList();
    }

    /** Each line gets its key, because the lines of several clusters are merged. */
    private static List<String> files(JsonNode before, JsonNode after) {
        List<String> lines = new ArrayList<>();
        String key = "";
        for (String line : ConfigDiff.of(files(before), files(after))) {
            if (!line.startsWith(" ")) {
                key = line.substring(0, line.indexOf(':'));
                lines.addAll(line.endsWith(":") ? List.of() : List.of("key " + line));
            } else {
                // In a ConfigMap of variables, the key shows whether the value is secret.
                boolean isSecret = !ConfigDiff.masked(key + ": x").get(0).endsWith(": x");
                lines.add("key " + key + " "
                        + (isSecret ? line.strip().charAt(0) + " " + Redaction.HIDDEN : line.strip()));
            }
        }
        return lines;
    }

    private static ConfigFiles files(JsonNode map) {
        return new ConfigFiles(
                new TreeMap<>(Json.textFields(map.path("data"))),
                new TreeMap<>(Json.textFields(map.path("binaryData"))));
    }
}
