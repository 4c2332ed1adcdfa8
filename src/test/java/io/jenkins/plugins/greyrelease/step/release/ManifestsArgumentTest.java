package io.jenkins.plugins.greyrelease.step.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.PodTemplateField;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestsArgumentTest {
    private static final String IMAGE = "harbor.example/shop/cart:2";

    private static Map<String, Object> arguments(String words) {
        Map<String, Object> given = new HashMap<>(Map.of("app", "cart", "namespace", Rig.NS, "batches", "rest"));
        Stream.of(words.split(" ")).map(each -> each.split("=", 2)).forEach(each -> given.put(each[0], each[1]));
        return given;
    }

    private static String pod(String images) {
        String[] each = images.split(" ");
        return IntStream.range(0, each.length)
                .mapToObj(i -> "{name: c" + i + ", image: '" + each[i] + "'}")
                .collect(Collectors.joining(", ", "template: {spec: {containers: [", "]}}"));
    }

    /** Returns the app, a worker, and a CronJob with the worker's images as init containers. */
    private static ManifestSet set(String app, String worker) {
        String deployment =
                "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {selector: {}, %s}}\n";
        String cron =
                "---\n{apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly}, spec: {jobTemplate: {spec: {%s}}}}"
                        .formatted(pod(worker)
                                .replace("containers:", "containers: [{name: main, image: tool}], initContainers:"));
        return new ManifestSource(ManifestSource.Format.FILES, "deploy", Rig.NS)
                .parse(Map.of(
                        "all.yaml",
                        deployment.formatted("cart", pod(app)) + deployment.formatted("worker", pod(worker)) + cron));
    }

    private static ReleaseSpec.Change.Apply change(String words, ManifestSet set) {
        CanaryBatchArgs args = CanaryBatchArgs.from(arguments(("manifests=deploy " + words).strip()));
        return args.manifests().orElseThrow().change(args, set);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        manifests=a kustomize=b | cannot be combined with 'manifests'
        kustomize=a manifest=b | cannot be combined with 'kustomize'
        manifests=a config=b | Make the change in the manifests
        kustomize=a patch=b.yaml | Make the change in the manifests
        manifests=a container=b | is only valid with 'image'
        image=a:1 sharedConfig=accept | is only valid with 'manifests', 'kustomize' or 'helm'
        manifests=a sharedConfig=copy | 'accept'
        image=a:1 install=true | is only valid with 'manifests', 'kustomize' or 'helm'
        manifests=a install=true | requires 'clusters'
        """)
    void conflictingArgumentsAreRejected(String words, String problem) {
        assertThatThrownBy(() -> CanaryBatchArgs.from(arguments(words)))
                .isInstanceOf(BadArgumentsException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void blueGreenHasNoManifests() {
        assertThatThrownBy(() -> CanaryBatchArgs.blueGreen(Map.of("app", "cart", "manifests", "a")))
                .hasMessageContaining("unknown parameter 'manifests'");
    }

    @Test
    void sharedConfigIsRefusedByDefault() {
        assertThat(change("", set("a", "b")).acceptsSharedConfig()).isFalse();
        assertThat(change("sharedConfig=accept", set("a", "b")).acceptsSharedConfig())
                .isTrue();
    }

    /** In the expected images, {@code *} stands for the released image. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        harbor.example/shop/cart:1 envoy:1 | harbor.example/shop/cart | | * envoy:1 | *
        harbor.example/shop/cart:${TAG:-1} | redis:7 | | * | redis:7
        ${REGISTRY}/shop/cart:$TAG envoy:1 | other.example/shop/cart:1 | | * envoy:1 | *
        harbor.example/shop/cart:1 | other.example/shop/cart:1 | | * | other.example/shop/cart:1
        IMAGE | IMAGE redis:7 | | * | * redis:7
        envoy:1 ${IMAGE} | ${IMAGE} | c1 | envoy:1 * | *
        IMAGE | harbor.example/shop/cart:1 | c0 | * | *
        harbor.example/shop/cart:1 harbor.example/shop/cart:nginx | harbor.example/shop/cart:1 | c0 | * harbor.example/shop/cart:nginx | *
        """)
    void imageIsSetInAllWorkloads(String app, String worker, String container, String newApp, String newWorker) {
        String words = "image=" + IMAGE + (container == null ? "" : " container=" + container);

        assertThat(images(change(words, set(app, worker)).manifests()))
                .isEqualTo(images(set(newApp.replace("*", IMAGE), newWorker.replace("*", IMAGE))));
    }

    private static List<String> images(ManifestSet set) {
        return set.objects().stream()
                .flatMap(each -> PodTemplateField.containers(each).stream())
                .map(Container::getImage)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        cart:${TAG} | sharedConfig=refuse | container 'c0' of deployment/cart has an unreplaced placeholder in its image 'cart:${TAG}'. Set 'image'
        cart:__TAG__ | sharedConfig=refuse | unreplaced placeholder
        IMAGE | sharedConfig=refuse | has the invalid image 'IMAGE'. Set 'image'
        cart:1 proxy:<VERSION> | image=cart:2 | container 'c1' of deployment/cart has an unreplaced placeholder
        a:1 b:1 | image=cart:2 | has the containers c0, c1. Set 'container'
        cart:1 cart:nginx | image=cart:2 | uses different images from cart: cart:1, cart:nginx
        cart:1 | image=cart:2 container=web | no such container
        cart:1 | app=shop | contains no Deployment named 'shop'. Set 'app' to one of its workloads: cart, worker
        """)
    void unusableManifestsAreRejected(String app, String words, String problem) {
        assertThatThrownBy(() -> change(words, set(app, "redis:7")))
                .isInstanceOf(BadArgumentsException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void savedPlanKeepsTheDigestInAllWorkloads() {
        String pinned = IMAGE + "@sha256:" + "a".repeat(64);
        Map<String, Object> given = arguments("manifests=deploy image=" + IMAGE);
        ManifestSet files = set("IMAGE", "IMAGE");
        ReleaseSpec.Change resolved =
                change("image=" + IMAGE, files).withImages(image -> image.equals(IMAGE) ? pinned : image);
        Rig rig = new Rig(1, "gd9-a").app("cart", 1).settled();
        ReleaseSpec other = rig.specs("cart", Rig.rest()).build();

        SavedRelease saved =
                SavedRelease.of("canaryBatch", given, other.with(resolved), SavedReleaseTest.forecast(rig, other));

        assertThat(saved.arguments()).containsEntry("image", pinned);
        assertThat(change("image=" + pinned, files).manifests().hash())
                .isEqualTo(((ReleaseSpec.Change.Apply) resolved).manifests().hash());
    }
}
