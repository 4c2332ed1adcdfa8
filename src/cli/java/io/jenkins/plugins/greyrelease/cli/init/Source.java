package io.jenkins.plugins.greyrelease.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A directory from which a repository deploys. */
record Source(Tool tool, String directory) {

    /** The tools, in the order in which they are preferred if the repository's pipeline names none. */
    enum Tool {
        HELM("the Helm chart", "\\bhelm\\b.* (upgrade|install)"),
        KUSTOMIZE("the kustomization", "kustomize|apply -k"),
        MANIFESTS("the manifests", "kubectl.* (apply|create)|kubernetesDeploy");

        private final String title;
        private final Pattern command;

        Tool(String title, String command) {
            this.title = title;
            this.command = Pattern.compile(command);
        }
    }

    /**
     * Returns all sources of a repository, the most likely one first.
     *
     * @param pipeline the text of the repository's Jenkinsfile, or an empty string
     */
    static List<Source> all(Repository repository, String pipeline) {
        List<String> charts = repository.files().values().stream()
                .filter(file -> file.name().equals("Chart.yaml"))
                .map(Repository.File::directory)
                .toList();
        List<Repository.File> kustomizations = repository.files().values().stream()
                .filter(file -> file.name().matches("kustomization\\.ya?ml"))
                .toList();
        Stream<Source> helm = charts.stream()
                .filter(chart ->
                        charts.stream().noneMatch(other -> !other.equals(chart) && Repository.contains(other, chart)))
                .map(chart -> new Source(Tool.HELM, chart))
                .filter(chart -> !chart.document(repository, "Chart.yaml")
                        .path("type")
                        .asText()
                        .equals("library"));
        Stream<Source> overlays = kustomizations.stream()
                .filter(file -> file.documents().stream()
                        .noneMatch(each -> each.path("kind").asText().equals("Component")))
                .map(file -> new Source(Tool.KUSTOMIZE, file.directory()));
        Stream<Source> manifests = repository.files().values().stream()
                .filter(file -> file.objects().stream().anyMatch(Workload::isWorkload))
                .map(Repository.File::directory)
                .distinct()
                .filter(directory -> charts.stream()
                        .noneMatch(chart -> Repository.contains(chart.equals(".") ? "templates" : chart, directory)))
                .filter(directory -> kustomizations.stream()
                        .noneMatch(file -> file.directory().equals(directory)))
                .map(directory -> new Source(Tool.MANIFESTS, directory));
        Set<String> bases = kustomizations.stream().flatMap(Source::bases).collect(Collectors.toSet());
        return Stream.of(helm, overlays, manifests)
                .flatMap(sources -> sources)
                .sorted(Comparator.<Source, Boolean>comparing(
                                each -> !each.tool.command.matcher(pipeline).find())
                        .thenComparing(each -> !pipeline.contains(each.directory))
                        .thenComparing(Source::tool)
                        .thenComparing(each -> bases.contains(each.directory))
                        // A first release should not go to production by default.
                        .thenComparing(each -> each.directory.matches("(.*\\W)?prod(uction)?(\\W.*)?"))
                        .thenComparing(each -> each.directory.split("/").length))
                .toList();
    }

    /** Returns the paths that a kustomization includes. */
    private static Stream<String> bases(Repository.File kustomization) {
        return kustomization.documents().stream()
                .flatMap(each -> Stream.of(each.path("resources"), each.path("bases")))
                .flatMap(list -> StreamSupport.stream(list.spliterator(), false))
                .map(JsonNode::asText)
                .filter(path -> path.matches("[\\w./-]+"))
                .map(path -> normalized(Path.of(kustomization.directory(), path)));
    }

    /** Returns a relative path in the form of {@link #directory}. */
    static String normalized(Path relative) {
        String path = relative.normalize().toString().replace(java.io.File.separatorChar, '/');
        return path.isEmpty() ? "." : path;
    }

    /** Returns the first document of a file in this directory, or a missing node. */
    JsonNode document(Repository repository, String name) {
        return repository.in(directory).stream()
                .filter(file -> file.name().equals(name))
                .flatMap(file -> file.documents().stream())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    @Override
    public String toString() {
        return tool.title + " in " + (directory.equals(".") ? "this directory" : directory);
    }
}
