package io.jenkins.plugins.greyrelease.simulator.registry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;

/**
 * One execution of a replication policy.
 *
 * <p>Not thread-safe; guarded by the registry's lock.
 */
final class ReplicationExecution {
    final long id;
    final long policy;
    /** The status of each copy task, by repository. */
    final Map<String, String> tasks = new TreeMap<>();

    String status = "InProgress";
    String statusText = "";

    ReplicationExecution(long id, long policy) {
        this.id = id;
        this.policy = policy;
    }

    void setAllStatuses(String taskStatus) {
        status = taskStatus;
        tasks.replaceAll((repository, before) -> taskStatus);
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("id", id).put("policy_id", policy).put("status", status).put("status_text", statusText);
        json.put("trigger", "manual").put("total", tasks.size());
        json.put("succeed", count("Succeed")).put("failed", count("Failed"));
        json.put("in_progress", count("InProgress")).put("stopped", count("Stopped"));
        return json;
    }

    private long count(String taskStatus) {
        return tasks.values().stream().filter(taskStatus::equals).count();
    }

    ArrayNode tasksJson() {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        tasks.forEach((repository, taskStatus) -> json.addObject()
                .put("id", id * 100 + json.size() + 1)
                .put("execution_id", id)
                .put("status", taskStatus)
                .put("operation", "copy")
                .put("resource_type", "image")
                .put("src_resource", repository + " [1 item(s) in total]")
                .put("dst_resource", repository + " [1 item(s) in total]"));
        return json;
    }
}
