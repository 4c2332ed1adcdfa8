package io.jenkins.plugins.greyrelease.kube.client;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedExtension;
import io.jenkins.plugins.greyrelease.yaml.ModelReader;
import io.jenkins.plugins.greyrelease.yaml.YamlException;
import io.jenkins.plugins.greyrelease.yaml.YamlNode;
import io.jenkins.plugins.greyrelease.yaml.YamlReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One kubeconfig file, parsed by kubectl's rules: lists are allowed to be missing or null, and names must be unique.
 *
 * @param name identifies the file in messages
 * @param file the file's path; present only if the kubeconfig is allowed to reference other local files
 * @param contexts the contexts by name, in file order. The maps of clusters and users are organized in the same way
 * @param pluginConfigs the content of each cluster's extension for credential plugins, by cluster name
 */
record KubeconfigPart(
        String name,
        Optional<Path> file,
        Map<String, Context> contexts,
        Map<String, Cluster> clusters,
        Map<String, AuthInfo> users,
        Map<String, JsonNode> pluginConfigs,
        Optional<String> currentContext) {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addMixIn(NamedExtension.class, WithoutContent.class)
            .addModule(LazyFields.module())
            .build();

    /**
     * Ignores the kubeconfig extensions that programs such as minikube add. Parsing them would make fabric8 load all of
     * its model classes.
     */
    @JsonIgnoreProperties("extension")
    private interface WithoutContent {}

    /**
     * Parses a file.
     *
     * @throws CredentialsException listing every problem and its line number. The message never quotes the file's
     *     content
     */
    static KubeconfigPart of(String name, String text, Optional<Path> file) {
        List<String> problems = new ArrayList<>();
        try {
            Optional<YamlNode> root = YamlReader.one(text);
            Object tree = root.map(node -> new ModelReader(new Faults(problems)).read(node, Config.class))
                    .orElse(Map.of());
            if (problems.isEmpty()) {
                Config config = MAPPER.convertValue(tree, Config.class);
                if (config.getKind() != null && !config.getKind().equals("Config")) {
                    problems.add("kind must be Config");
                }
                Entries entries = new Entries(root, problems);
                KubeconfigPart part = new KubeconfigPart(
                        name,
                        file,
                        entries.byName(
                                "contexts", config.getContexts(), e -> e.getName(), e -> e.getContext(), Context::new),
                        entries.byName(
                                "clusters", config.getClusters(), e -> e.getName(), e -> e.getCluster(), Cluster::new),
                        entries.byName("users", config.getUsers(), e -> e.getName(), e -> e.getUser(), AuthInfo::new),
                        pluginConfigs(MAPPER.valueToTree(tree)),
                        Optional.ofNullable(config.getCurrentContext()).filter(each -> !each.isBlank()));
                if (problems.isEmpty()) {
                    return part;
                }
            }
        } catch (YamlException e) {
            // omit the parser's message, because it might quote a secret from the file
            problems.add("line " + e.line() + ", column " + e.column() + ": invalid YAML");
        }
        throw new CredentialsException(name + " is not a valid kubeconfig: " + String.join("; ", problems));
    }

    private static Map<String, JsonNode> pluginConfigs(JsonNode kubeconfig) {
        Map<String, JsonNode> configs = new HashMap<>();
        for (JsonNode cluster : kubeconfig.path("clusters")) {
            for (JsonNode each : cluster.path("cluster").path("extensions")) {
                if (each.path("name").asText().equals(ExecPlugin.API_GROUP + "/exec") && each.hasNonNull("extension")) {
                    configs.put(cluster.path("name").asText(), each.get("extension"));
                }
            }
        }
        return configs;
    }

    /** Converts lists of named entries to maps. */
    private record Entries(Optional<YamlNode> root, List<String> problems) {

        <E, T> Map<String, T> byName(
                String list, List<E> all, Function<E, String> nameOf, Function<E, T> valueOf, Supplier<T> none) {
            Map<String, T> named = new LinkedHashMap<>();
            for (int i = 0; all != null && i < all.size(); i++) {
                E entry = all.get(i);
                String name = entry == null ? null : nameOf.apply(entry);
                String where = "line " + line(list, i) + ": " + list + "[" + i + "] ";
                if (name == null || name.isBlank()) {
                    problems.add(where + "has no name");
                } else if (named.containsKey(name)) {
                    problems.add(where + "has the duplicate name '" + name + "', which kubectl also rejects");
                } else {
                    named.put(name, Objects.requireNonNullElseGet(valueOf.apply(entry), none));
                }
            }
            return named;
        }

        private int line(String list, int index) {
            return root.filter(YamlNode.Mapping.class::isInstance)
                    .map(YamlNode.Mapping.class::cast)
                    .flatMap(mapping -> mapping.entries().stream()
                            .filter(entry -> entry.key() instanceof YamlNode.Scalar key
                                    && key.text().equals(list))
                            .reduce((first, last) -> last))
                    .filter(entry -> entry.value() instanceof YamlNode.Sequence)
                    .map(entry -> ((YamlNode.Sequence) entry.value())
                            .items()
                            .get(index)
                            .line())
                    .orElse(1);
        }
    }

    /**
     * Collects parse errors without quoting any value. Like kubectl, it ignores unknown fields and uses the last value
     * of a duplicate field.
     */
    private record Faults(List<String> problems) implements ModelReader.Findings {
        @Override
        public void wrong(YamlNode at, String path, String problem) {
            problems.add("line " + at.line() + ": " + path + (path.isEmpty() ? "" : " ")
                    + "has a value of the wrong type (quote strings that resemble a number or boolean)");
        }

        @Override
        public void unknown(YamlNode at, String path, Class<?> type, String field, Collection<String> known) {}

        @Override
        public void twice(YamlNode at, String path) {}
    }
}
