package io.jenkins.plugins.greyrelease.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedApply;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Logs the API writes that clients send to simulated clusters, as one JSON object per line. The log omits dry runs,
 * writes that change nothing, and writes by the simulated controllers.
 */
public final class WriteLog {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private final Path file;

    /** Creates or empties the file. */
    public WriteLog(Path file) throws IOException {
        this.file = Files.writeString(file, "");
    }

    /** From now on, logs the writes that these clusters receive. */
    public void observe(SimulatedFleet fleet) {
        fleet.clusters().forEach(cluster -> cluster.server().observe(change -> {
            if (change.who().equals(SimulatedClusterPort.WHO) || change.who().equals(SimulatedApply.USER)) {
                append(cluster.name(), change);
            }
        }));
    }

    private void append(String cluster, StoredChange<?> change) {
        ObjectNode line = JsonNodeFactory.instance
                .objectNode()
                .put("cluster", cluster)
                .put("kind", change.kind().kind())
                .put("namespace", change.object().getMetadata().getNamespace())
                .put("name", change.object().getMetadata().getName());
        line.set("before", withoutSecrets(change.before()));
        line.set("after", withoutSecrets(change.after()));
        try {
            // Do not buffer. Other programs read the file while the simulation is running, and a signal can end the
            // simulation at any time.
            Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot append to " + file, e);
        }
    }

    private static JsonNode withoutSecrets(HasMetadata object) {
        JsonNode tree = JSON.convertValue(object, JsonNode.class);
        if (object instanceof Secret && tree instanceof ObjectNode secret) {
            secret.remove(List.of("data", "stringData"));
            // Remove the annotations, because kubectl apply copies the Secret's data into one of them.
            secret.withObjectProperty("metadata").remove("annotations");
        }
        return tree;
    }
}
