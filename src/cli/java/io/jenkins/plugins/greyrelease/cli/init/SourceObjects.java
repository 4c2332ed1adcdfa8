package io.jenkins.plugins.greyrelease.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the objects of a source, without access to any cluster.
 *
 * @param notes receives the reason if the objects had to be guessed
 */
record SourceObjects(Repository repository, Programs programs, Consumer<String> notes) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** @param release the name of the Helm release */
    List<JsonNode> of(Source source, String release) {
        String directory = "./" + source.directory();
        return switch (source.tool()) {
            case HELM ->
                render(source, List.of(List.of("helm", "template", release, directory, "--skip-tests")))
                        .orElse(List.of());
            case KUSTOMIZE ->
                render(
                                source,
                                List.of(
                                        List.of("kustomize", "build", directory),
                                        List.of("kubectl", "kustomize", directory)))
                        .orElseGet(() -> objects(repository.below(".")));
            case MANIFESTS -> objects(repository.in(source.directory()));
        };
    }

    private static List<JsonNode> objects(List<Repository.File> files) {
        return files.stream().flatMap(file -> file.objects().stream()).toList();
    }

    /** Uses the first of the commands that is installed. The output is not shown, because it can contain Secrets. */
    private Optional<List<JsonNode>> render(Source source, List<List<String>> commands) {
        String problem = commands.get(0).get(0) + " is not installed";
        for (List<String> command : commands) {
            Programs.Exit exit = programs.run(new Programs.Call(
                            command,
                            false,
                            Map.of("KUBECONFIG", Programs.FILES + "/none"),
                            Map.of(),
                            TIMEOUT,
                            () -> true))
                    .join();
            int code = exit.code().orElse(1);
            if (code == 0) {
                return Optional.of(Repository.objectsIn(Repository.parse(exit.output())));
            } else if (code != Programs.NOT_INSTALLED) {
                problem = "'" + String.join(" ", command) + "' fails";
                break;
            }
        }
        notes.accept("cannot render " + source + ", because " + problem
                + ". Check that 'app' in the Jenkinsfile is the name of the main Deployment");
        return Optional.empty();
    }
}
