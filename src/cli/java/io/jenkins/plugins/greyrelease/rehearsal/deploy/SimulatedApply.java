package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.template.ApplyMerge;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.Optional;

/** Writes objects on behalf of a deploy tool, with a three-way merge. Kinds that are not simulated are skipped. */
public record SimulatedApply(ApiServer server) {

    /** The user name under which the writes are stored. */
    public static final String USER = "deploy-tool";

    /** @param previous the file that was applied before, or an empty object */
    public void apply(JsonNode previous, ObjectNode file) {
        kind(file).ifPresent(kind -> find(file)
                .ifPresentOrElse(
                        live -> server.update(
                                USER,
                                kind,
                                Json.convertValue(ApplyMerge.of(previous, file, Json.valueToTree(live)), kind.type())),
                        () -> server.create(USER, kind, Json.convertValue(file, kind.type()))));
    }

    Optional<HasMetadata> find(JsonNode file) {
        return kind(file)
                .flatMap(
                        kind -> server.list(kind, file.at("/metadata/namespace").asText(), null).stream()
                                .filter(each -> each.getMetadata().getName().equals(ObjectContent.name(file)))
                                .findFirst());
    }

    void delete(HasMetadata live) {
        server.delete(
                USER,
                kind(ObjectContent.of(live)).orElseThrow(),
                live.getMetadata().getNamespace(),
                live.getMetadata().getName(),
                DeleteOptions.BACKGROUND);
    }

    private static Optional<Kind<HasMetadata>> kind(JsonNode file) {
        String apiVersion = file.path("apiVersion").asText();
        return KnownKinds.find(apiVersion, file.path("kind").asText())
                .filter(kind -> kind.namespaced() && kind.apiVersion().equals(apiVersion))
                .map(Kind::untyped);
    }
}
