package io.jenkins.plugins.greyrelease.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What the generated Jenkinsfile releases.
 *
 * @param image the default of the parameter {@code IMAGE}; empty if the Jenkinsfile sets no image
 * @param arguments the Groovy arguments that say how the app is deployed
 * @param kinds the kinds of all workloads that the release can change
 * @param commitScript the text of the script for {@code gitops}; empty without GitOps
 */
record ReleaseStep(Workload app, String image, List<String> arguments, Set<String> kinds, String commitScript) {

    /** Sets only the image of an app that is already deployed. */
    static ReleaseStep ofImage(Workload app, String image) {
        return new ReleaseStep(app, image, List.of(), Set.of(app.kind()), "");
    }

    /** @param notes receives what the user has to do before a real release */
    static ReleaseStep of(
            Repository repository, Source source, List<Workload> workloads, String image, Consumer<String> notes) {
        Workload app = workloads.get(0);
        Set<String> kinds = workloads.stream().map(Workload::kind).collect(Collectors.toSet());
        if (repository.usesGitOps()) {
            List<String> files = repository.below(source.directory()).stream()
                    .filter(file -> !image.isEmpty() && file.text().contains("image: " + app.image()))
                    .map(Repository.File::path)
                    .toList();
            if (!files.isEmpty()) {
                String command = Quotes.groovy("sh " + InitFiles.COMMIT_SCRIPT);
                return new ReleaseStep(
                        app,
                        image,
                        List.of("gitops: [apply: " + command + ", undo: " + command + "]"),
                        kinds,
                        commitScript(app, files));
            }
            notes.accept(
                    "this repository configures Argo CD or Flux, which would undo a direct release. If one of them deploys "
                            + app.name() + ", use 'gitops' in the Jenkinsfile instead. See docs/gitops.md");
        }
        List<String> arguments = new ArrayList<>();
        String released = image;
        switch (source.tool()) {
            case HELM -> {
                String set = image.isEmpty()
                        ? ""
                        : imageValues(source.document(repository, "values.yaml").path("image"));
                if (set.isEmpty()) {
                    released = "";
                    notes.accept(
                            "the Jenkinsfile releases the image that the chart specifies. To pass another one, see docs/helm.md");
                }
                arguments.add("helm: [chart: "
                        + Quotes.groovy(source.directory().equals(".") ? "./" : "./" + source.directory())
                        + ", release: " + Quotes.groovy(helmRelease(repository, source))
                        + (set.isEmpty() ? "" : ",\n    set: [" + set + "]") + "]");
            }
            case KUSTOMIZE -> arguments.add("kustomize: " + Quotes.groovy(source.directory()));
            case MANIFESTS -> arguments.add("manifests: " + manifests(repository, source, notes));
        }
        if (kinds.equals(Set.of(Workload.DEPLOYMENT))) {
            arguments.add("install: true");
        }
        if (workloads.stream().anyMatch(Workload::isRecreated)) {
            arguments.add("capacity: 'recreate'");
            notes.accept(
                    "a Deployment has the Recreate strategy, so each release causes downtime. See docs/recreate.md");
        }
        return new ReleaseStep(app, released, arguments, kinds, "");
    }

    static String helmRelease(Repository repository, Source chart) {
        return Targets.toName(
                chart.document(repository, "Chart.yaml").path("name").asText("app"));
    }

    /** Returns the values that set the image, or an empty string if the chart has an unusual layout. */
    private static String imageValues(JsonNode image) {
        if (image.isTextual()) {
            return "image: '{image}'";
        } else if (!image.has("repository")) {
            return "";
        }
        return image.path("registry").asText().isEmpty()
                ? "'image.repository': '{repository}', 'image.tag': '{tag}'"
                : "'image.registry': '{registry}', 'image.repository': '{path}', 'image.tag': '{tag}'";
    }

    /** Names the directory if a release can apply all of its files. Otherwise lists the files that it can apply. */
    private static String manifests(Repository repository, Source source, Consumer<String> notes) {
        ObjectKinds kinds = new ObjectKinds(List.of());
        List<Repository.File> all = repository.in(source.directory());
        List<String> usable = new ArrayList<>();
        for (Repository.File file : all) {
            List<String> others = file.objects().stream()
                    .filter(each -> kinds.allowed(each).isEmpty())
                    .map(each -> each.path("kind").asText())
                    .filter(kind -> !kind.equals("Namespace"))
                    .distinct()
                    .toList();
            boolean isNeeded = file.objects().stream().anyMatch(Workload::isWorkload);
            if (!others.isEmpty()) {
                notes.accept(
                        file.path() + " contains " + String.join(", ", others) + ", which a release does not apply. "
                                + (isNeeded
                                        ? "Move those objects to another file, and apply it yourself"
                                        : "Apply that file yourself"));
            }
            if (isNeeded || others.isEmpty() && !file.objects().isEmpty()) {
                usable.add(file.path());
            }
        }
        // The root directory is about to get a fleet file, which is not a manifest.
        return usable.size() == all.size() && !source.directory().equals(".")
                ? Quotes.groovy(source.directory())
                : Quotes.groovy(usable);
    }

    private static String commitScript(Workload app, List<String> files) {
        return """
                #!/bin/sh
                # Commits $GREY_IMAGE, which is the previous image in a rollback. Needs a checked-out branch that it can push.
                set -eu
                set -- {files}
                git pull --rebase --autostash
                for file; do
                    sed -E -i.bak "s#image: {repository}([:@][^ ]*)?( |\\$)#image: $GREY_IMAGE\\\\2#" "$file"
                    rm "$file.bak"
                done
                git diff --quiet HEAD -- "$@" || git commit --message "Deploy $GREY_IMAGE" -- "$@"
                git push
                """.replace("{repository}", app.repository().replace(".", "[.]"))
                .replace("{files}", files.stream().map(ResumeHint::quoted).collect(Collectors.joining(" ")));
    }

    /** A default image would override the manifests, and undo a later change of their image. */
    boolean isImageOptional() {
        return image.equals(app.image())
                && appliesObjects()
                && arguments.get(0).matches("(?s)(manifests|kustomize):.*");
    }

    /** Whether the release changes more than the image. */
    boolean appliesObjects() {
        return !arguments.isEmpty();
    }
}
