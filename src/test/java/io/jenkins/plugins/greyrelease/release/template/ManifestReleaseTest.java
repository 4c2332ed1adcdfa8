package io.jenkins.plugins.greyrelease.release.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.manifest.NewDeployment;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A release from a manifest changes the pod template as {@code kubectl apply} would. */
class ManifestReleaseTest {
    private static final String A = "gd9-a";

    private final Rig rig = new Rig(3, A);

    @Test
    void externalFieldsAreKeptAndFieldsDroppedFromTheManifestAreRemoved() {
        Deployment first = file("cart:v1", "env: [{name: URL, value: db}, {name: OLD, value: x}]");
        rig.app(A, applied(first)).settled();
        rig.edit(A, "cart", cart -> cart.editSpec()
                .editTemplate()
                .editMetadata()
                .addToAnnotations("kubectl.kubernetes.io/restartedAt", "2026-01-05T08:00:00Z")
                .endMetadata()
                .editSpec()
                .editFirstContainer()
                .addNewEnv()
                .withName("FLAG")
                .withValue("on")
                .endEnv()
                .endContainer()
                .addNewContainer()
                .withName("mesh")
                .withImage("mesh:7")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec());
        rig.settled();

        released(file("cart:v2", "env: [{name: URL, value: db2}]"));

        PodTemplateSpec template = rig.stable(A, "cart").getSpec().getTemplate();
        assertThat(template.getMetadata().getAnnotations()).containsKey("kubectl.kubernetes.io/restartedAt");
        PodSpec pod = template.getSpec();
        assertThat(pod.getContainers()).extracting(Container::getImage).containsExactly("cart:v2", "mesh:7");
        assertThat(pod.getContainers().get(0).getEnv())
                .extracting(EnvVar::getName, EnvVar::getValue)
                .containsExactlyInAnyOrder(tuple("URL", "db2"), tuple("FLAG", "on"));
    }

    @Test
    void fieldsFromAnEarlierReleaseOrALaterKubectlApplyAreRemoved() {
        rig.app(A, applied(file("cart:v1", "env: [{name: URL, value: db}]"))).settled();
        released(file("cart:v2", "env: [{name: URL, value: db}, {name: NEW, value: x}]"));
        assertThat(env()).containsExactly("URL", "NEW");
        ReleaseResult image = rig.end(
                rig.start(rig.specs("cart", Rig.rest()).image("cart", "cart:v3").build()));
        assertThat(image.outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        rig.settled();
        released(file("cart:v2", "env: [{name: URL, value: db}]"));
        assertThat(env()).containsExactly("URL");

        rig.edit(A, "cart", cart -> new DeploymentBuilder(
                        applied(file("cart:v2", "env: [{name: URL, value: db}, {name: OLD, value: x}]")))
                .editMetadata()
                .withResourceVersion(cart.buildMetadata().getResourceVersion())
                .endMetadata());
        rig.settled();
        assertThat(env()).containsExactly("URL", "OLD");
        released(file("cart:v2", ""));
        assertThat(env()).isEmpty();
    }

    private List<String> env() {
        return rig.stable(A, "cart").getSpec().getTemplate().getSpec().getContainers().get(0).getEnv().stream()
                .map(EnvVar::getName)
                .toList();
    }

    @Test
    void anUnchangedManifestIsNothingToRelease() {
        rig.app(A, Rig.deployment("cart", 4, "cart:v1")).settled();
        ReleaseResult result = rig.end(rig.start(rig.specs("cart", Rig.rest())
                .manifest(Rig.deployment("cart", 4, "cart:v1"))
                .build()));
        assertThat(result.reason()).contains("nothing to release");
    }

    @Test
    void unappliedFieldsAreLoggedAndReportedToApprovers() {
        rig.app(A, Rig.deployment("cart", 2, "cart:v1")).settled();
        Release release = rig.start(rig.specs("cart", Rig.rest())
                .manifest(Rig.deployment("cart", 4, "cart:v2"))
                .build());
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(rig.hasLogged("replicas 4 instead of 2")).as(rig::tail).isTrue();
        assertThat(release.notApplied())
                .containsExactly(
                        "gd9-a: these manifest fields are not applied, because a release"
                                + " changes only the pod template: replicas 4 instead of 2",
                        "  to apply them after the release, run: kubectl patch deployment cart"
                                + " --namespace shop --type merge --patch '{\"spec\":{\"replicas\":4}}'");
        rig.settled();
        rig.assertClean(A, "cart", "cart:v2", 2);
    }

    @Test
    void theImageOfTheAppIsShownBeforeThoseOfSidecars() {
        rig.app(A, twoContainers("mesh:7", "cart:v1")).settled();
        Release release = rig.start(rig.specs("cart", Rig.rest())
                .manifest(twoContainers("mesh:8", "cart:v2"))
                .build());
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(rig.checks).extracting(BatchReport::image).containsOnly("cart:v2");
        assertThat(Message.texts(release.changes()))
                .containsExactly(
                        "spec.containers.cart.image: cart:v1 → cart:v2", "spec.containers.mesh.image: mesh:7 → mesh:8");
    }

    private static Deployment twoContainers(String sidecar, String image) {
        return new DeploymentBuilder(Rig.deployment("cart", 2, sidecar))
                .editSpec()
                .editTemplate()
                .editSpec()
                .editFirstContainer()
                .withName("mesh")
                .endContainer()
                .addNewContainer()
                .withName("cart")
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    @Test
    void labelsThatDoNotMatchTheSelectorAreRejected() {
        rig.app(A, Rig.deployment("cart", 4, "cart:v1")).settled();
        Deployment other = new DeploymentBuilder(Rig.deployment("cart", 4, "cart:v2"))
                .editSpec()
                .editTemplate()
                .editMetadata()
                .addToLabels("app", "basket")
                .endMetadata()
                .endTemplate()
                .endSpec()
                .build();
        ReleaseResult result =
                rig.end(rig.start(rig.specs("cart", Rig.rest()).manifest(other).build()));
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason()).contains("app=basket", "Keep the selector's labels");
    }

    private void released(Deployment file) {
        ReleaseResult result = rig.end(rig.start(
                rig.specs("cart", Rig.pods(1), Rig.rest()).manifest(file).build()));
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        rig.settled();
        rig.assertClean(A, "cart", "cart:v2", 4);
    }

    private static Deployment file(String image, String container) {
        return (Deployment) NewDeployment.read(
                "cart.yaml", """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cart, namespace: shop, labels: {app: cart}}
            spec:
              replicas: 4
              selector: {matchLabels: {app: cart}}
              template:
                metadata: {labels: {app: cart}}
                spec:
                  containers:
                    - name: cart
                      image: %s
                      %s
            """.formatted(image, container), Rig.NS, WorkloadKind.DEPLOYMENT, "cart");
    }

    /** Adds the last-applied annotation, as {@code kubectl apply} does. */
    private static Deployment applied(Deployment file) {
        return new DeploymentBuilder(file)
                .editMetadata()
                .addToAnnotations(
                        LastApplied.ANNOTATION,
                        ManifestJson.MAPPER.valueToTree(file).toString())
                .endMetadata()
                .build();
    }
}
