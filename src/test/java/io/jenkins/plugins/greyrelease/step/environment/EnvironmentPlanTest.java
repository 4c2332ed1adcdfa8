package io.jenkins.plugins.greyrelease.step.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which objects an environment gets. */
class EnvironmentPlanTest {
    private final EnvironmentRig rig = new EnvironmentRig(1, 5);

    @AfterEach
    void invariantsHold() {
        assertThat(rig.violations).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "frontend,              share, frontend",
        "cartservice,           share, cartservice checkoutservice frontend",
        "emailservice,          share, checkoutservice emailservice frontend",
        "productcatalogservice, share, checkoutservice frontend productcatalogservice recommendationservice",
        "frontend,              copy,  adservice cartservice checkoutservice currencyservice emailservice frontend"
                + " paymentservice productcatalogservice recommendationservice redis-cart shippingservice"
    })
    void runsTheChangedServiceAndItsCallers(String changed, String dependencies, String workloads) {
        rig.base(Shop.boutique());

        String namespace = changing(changed, "dependencies", dependencies).ready().namespace;

        assertThat(rig.names(Kind.DEPLOYMENT, namespace)).containsExactly(workloads.split(" "));
        assertThat(rig.names(Kind.POD, namespace)).hasSameSizeAs(workloads.split(" "));
        assertThat(service(namespace, "frontend-external").getType()).isEqualTo("ClusterIP");
    }

    @Test
    void listsAddServicesThatNoVariableNames() {
        rig.base(Shop.app("cart", "DB=db:80") + Shop.app("db") + Shop.app("tax") + Shop.app("unused"));

        EnvironmentRig.Build build =
                changing("cart", "copy", List.of("db"), "share", List.of("tax")).ready();

        assertThat(rig.names(Kind.DEPLOYMENT, build.namespace)).containsExactly("cart", "db");
        assertThat(rig.names(Kind.SERVICE, build.namespace)).containsExactly("cart", "db", "tax");
        assertThat(service(build.namespace, "tax").getExternalName()).isEqualTo("tax.shop.svc.cluster.local");
        assertThat(build.variables)
                .containsEntry("GREY_ENV_NAMESPACE", build.namespace)
                .containsEntry("GREY_ENV_ADDRESS_CART", "cart." + build.namespace + ".svc.cluster.local:80");
    }

    @Test
    void aCallerOfTheChangedServiceCannotBeShared() {
        rig.base(Shop.app("cart") + Shop.app("web", "CART=cart:80"));

        assertThat(changing("cart", "share", List.of("web"), "copy", List.of("crat"))
                        .rejection())
                .contains("service/web cannot be shared", "'copy' lists 'crat'", "Nothing was changed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://cart.shop.svc.cluster.local:80/v1 | http://cart.env.svc.cluster.local:80/v1
            cart.shop,db.shop                        | cart.env,db.shop
            cart-0.cart.shop.svc                     | cart-0.cart.env.svc
            db-0.db:5432                             | db-0.db.shop.svc:5432
            cart.shop.example.com                    | cart.shop.example.com
            com.acme.cart.shop                       | com.acme.cart.shop
            cart.shop2.svc mycart.shop.svc           | cart.shop2.svc mycart.shop.svc
            """)
    void rewritesOnlyTheHostsOfOwnServices(String text, String expected) {
        assertThat(new ServiceNames("shop", "env", Set.of("cart", "db")).rewritten(text, Set.of("cart")))
                .isEqualTo(expected);
    }

    @Test
    void aWordThatEqualsAServiceNameIsReportedButCopiesNothing() {
        rig.base(Shop.app("cart", "TAX=tax:80") + Shop.app("tax", "TOPIC=cart"));

        EnvironmentRig.Build build = changing("cart").ready();

        assertThat(rig.names(Kind.DEPLOYMENT, build.namespace)).containsExactly("cart");
        assertThat(build.host.log).anyMatch(line -> line.contains("might call the base's service/cart"));
    }

    @Test
    void copiesADependencyThatAPolicyWouldMakeUnreachable() {
        rig.base(Shop.app("cart", "DB=db:80", "TAX=tax:80")
                + Shop.app("db")
                + Shop.app("tax")
                + Shop.policy("local", "podSelector: {}, ingress: [{from: [{podSelector: {}}]}]"));

        EnvironmentRig.Build build = changing("cart", "share", List.of("tax")).ready();

        assertThat(rig.names(Kind.DEPLOYMENT, build.namespace)).containsExactly("cart", "db");
        assertThat(String.join("\n", build.host.log))
                .contains("service/db is copied, because networkpolicy/local would block")
                .contains("blocks the calls from deployment/cart to the shared service/tax");
    }

    @Test
    void copiesOnlyLabelledSecrets() {
        rig.base(Shop.deployment("cart", "envFrom: [{secretRef: {name: open}}]")
                + Shop.deployment("pay", "envFrom: [{secretRef: {name: private}}]")
                + Shop.object("v1", "Secret", "open, labels: {grey-release/copyable: 'true'}", "stringData: {A: b}")
                + Shop.object("v1", "Secret", "private", "stringData: {KEY: hunter2}"));

        assertThat(changing("pay").rejection())
                .contains("deployment/pay needs secret/private", "grey-release/copyable=true")
                .doesNotContain("hunter2");
        assertThat(rig.names(Kind.SECRET, changing("cart").ready().namespace)).containsExactly("open");
    }

    @Test
    void copiesHaveNoDataNoIdentityAndNoOtherManager() {
        String managed = ", labels: {app.kubernetes.io/managed-by: Helm, app.kubernetes.io/instance: shop},"
                + " annotations: {meta.helm.sh/release-name: shop, argocd.argoproj.io/tracking-id: x,"
                + " eks.amazonaws.com/role-arn: admin}";
        rig.base(Shop.deployment(
                        "cart",
                        "; serviceAccountName: cart, volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]")
                + Shop.object("v1", "ServiceAccount", "cart" + managed, "")
                + Shop.object("v1", "PersistentVolumeClaim", "data" + managed, Shop.claim("volumeName: orders")));

        String namespace = changing("cart").ready().namespace;

        PersistentVolumeClaim claim = rig.server.get(Kind.PVC, namespace, "data");
        assertThat(claim.getSpec().getVolumeName()).isNotEqualTo("orders");
        assertThat(claim + " " + rig.server.get(Kind.SERVICE_ACCOUNT, namespace, "cart"))
                .doesNotContain("helm", "Helm", "argocd", "role-arn", "kubernetes.io/instance");
    }

    private EnvironmentRig.Build changing(String workload, Object... arguments) {
        EnvironmentRig.Build build = rig.build(arguments);
        build.given.put("images", Map.of(workload, "shop/" + workload + ":2"));
        return build;
    }

    private ServiceSpec service(String namespace, String name) {
        return rig.server.get(Kind.SERVICE, namespace, name).getSpec();
    }
}
