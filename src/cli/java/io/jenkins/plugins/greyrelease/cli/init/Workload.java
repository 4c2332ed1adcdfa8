package io.jenkins.plugins.greyrelease.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * A workload that a repository deploys.
 *
 * @param namespace empty if the manifest has none
 * @param image the image of the first container; empty if it is unknown
 * @param isRecreated whether it has the Recreate strategy
 */
record Workload(String kind, String name, String namespace, String image, boolean isRecreated) {
    static final String DEPLOYMENT = "Deployment";
    private static final List<String> KINDS = List.of(DEPLOYMENT, "StatefulSet", "DaemonSet");

    static boolean isWorkload(JsonNode object) {
        return KINDS.contains(object.path("kind").asText());
    }

    /** Returns the workloads among the objects, the one that is most likely the app of this project first. */
    static List<Workload> all(List<JsonNode> objects, String project) {
        return objects.stream()
                .filter(Workload::isWorkload)
                .map(each -> new Workload(
                        each.path("kind").asText(),
                        each.at("/metadata/name").asText(),
                        each.at("/metadata/namespace").asText(),
                        each.at("/spec/template/spec/containers/0/image").asText(),
                        each.at("/spec/strategy/type").asText().equals("Recreate")))
                .sorted(Comparator.<Workload, Boolean>comparing(each -> !each.name.equals(project))
                        .thenComparing(each -> KINDS.indexOf(each.kind))
                        .thenComparing(each -> !each.name.contains(project) && !each.image.contains(project))
                        // An image without a slash is an official one, such as a database.
                        .thenComparing(each -> !each.image.contains("/")))
                .toList();
    }

    /** Describes the Deployment of a chart that cannot be rendered, from the value {@code image}. */
    static Workload guessed(String name, JsonNode image) {
        String registry = image.path("registry").asText();
        String tag = image.path("tag").asText();
        String text = image.has("repository")
                ? (registry.isEmpty() ? "" : registry + "/")
                        + image.path("repository").asText() + ":" + (tag.isEmpty() ? "latest" : tag)
                : image.asText();
        return new Workload(DEPLOYMENT, name, "", text, false);
    }

    boolean isDeployment() {
        return kind.equals(DEPLOYMENT);
    }

    /** Returns the value of a step's {@code app} parameter. */
    String app() {
        return isDeployment() ? name : kind.toLowerCase(Locale.ROOT) + "/" + name;
    }

    /** Returns the image without its tag and digest. */
    String repository() {
        return image.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "");
    }
}
