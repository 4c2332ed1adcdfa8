package io.jenkins.plugins.greyrelease.deploy;

import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.manifest.ClusterPath;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A chart and its values. Optional strings are empty if they are not set.
 *
 * @param chart a directory, an archive, a chart in a repository, or an OCI reference
 * @param values the paths of values files
 */
public record HelmChart(
        String release,
        String chart,
        String version,
        String repo,
        List<String> values,
        Map<String, String> set,
        Map<String, String> setString,
        boolean reuseValues,
        String kubeContext,
        Duration timeout)
        implements DeployTool {

    private static final Pattern IMAGE_PART = Pattern.compile("\\{(image|repository|registry|path|tag|digest)}");

    public HelmChart {
        values = List.copyOf(values);
        set = Collections.unmodifiableMap(new LinkedHashMap<>(set));
        setString = Collections.unmodifiableMap(new LinkedHashMap<>(setString));
    }

    @Override
    public DeployTool.Type type() {
        return DeployTool.Type.HELM;
    }

    /** Returns the keys whose values contain a part of the step's image, such as <code>{tag}</code>. */
    public List<String> imageKeys() {
        return Stream.concat(set.entrySet().stream(), setString.entrySet().stream())
                .filter(each -> IMAGE_PART.matcher(each.getValue()).find())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Replaces the placeholders. Parts of the image are always set as strings, because a tag can look like a number.
     */
    public HelmChart in(String cluster, Optional<String> image) {
        UnaryOperator<String> local = text -> ClusterPath.in(cluster, text);
        List<String> imageKeys = imageKeys();
        Map<String, String> typed = new LinkedHashMap<>();
        Map<String, String> strings = new LinkedHashMap<>(setString);
        set.forEach((key, value) -> (imageKeys.contains(key) ? strings : typed).put(key, value));
        boolean hasDigestKey = strings.values().stream().anyMatch(value -> value.contains("{digest}"));
        typed.replaceAll((key, value) -> local.apply(value));
        strings.replaceAll((key, value) -> IMAGE_PART
                .matcher(local.apply(value))
                .replaceAll(part -> imagePart(part.group(1), image.orElseThrow(), hasDigestKey)));
        return new HelmChart(
                release,
                local.apply(chart),
                version,
                repo,
                values.stream().map(local).toList(),
                typed,
                strings,
                reuseValues,
                local.apply(kubeContext),
                timeout);
    }

    /** Most charts have no value for a digest. The tag then carries it, as in {@code 2.0@sha256:…}. */
    private static String imagePart(String name, String image, boolean hasDigestKey) {
        ImageRef ref = ImageRef.of(image);
        String digest = ref.digest().map(Object::toString).orElse("");
        return switch (name) {
            case "repository" -> image.replaceFirst("(:[^/:@]+)?(@.*)?$", "");
            case "registry" -> ref.registry();
            case "path" -> ref.repository();
            case "tag" -> ref.tag().orElse("latest") + (hasDigestKey || digest.isEmpty() ? "" : "@" + digest);
            case "digest" -> digest;
            default -> image;
        };
    }

    public HelmChart withVersion(String exact) {
        return new HelmChart(release, chart, exact, repo, values, set, setString, reuseValues, kubeContext, timeout);
    }

    /** Returns the arguments that {@code helm upgrade} and {@code helm template} have in common. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of(release, chart));
        if (!version.isEmpty()) {
            arguments.add("--version=" + version);
        }
        if (!repo.isEmpty()) {
            arguments.add("--repo=" + repo);
        }
        values.forEach(file -> arguments.add("--values=" + file));
        set.forEach((key, value) -> arguments.add("--set=" + key + "=" + escaped(value)));
        setString.forEach((key, value) -> arguments.add("--set-string=" + key + "=" + escaped(value)));
        return arguments;
    }

    /** Without escaping, a comma in a build parameter would start another key, and a brace would start a list. */
    private static String escaped(String value) {
        return value.replaceAll("[\\\\,{]", "\\\\$0");
    }

    /** Omits the values, because they can be secret. */
    @Override
    public String toString() {
        return "chart " + Redaction.withoutUserInfo(chart);
    }
}
