package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests releases that write proxy rules. The proxy in these tests applies the rules with a delay. */
class ProxyReleaseTest {
    private static final String RULES = "{\n  \"cart\" :{\"endpoints\": [ \"cart.shop.svc:80\" ]}\n}";

    private final Rig rig = new Rig(43, "gd9-a").app("cart", 10).settled();
    private final FakeGateway proxy = new FakeGateway(rig, "gd9-a");

    private ConfigMap map(String label, String rules) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("edge-rules")
                .withNamespace(Rig.NS)
                .addToLabels(label, "5s")
                .endMetadata()
                .addToData("rules.json", rules)
                .build();
    }

    private void apply(String rules) {
        rig.servers.get("gd9-a").create(Rig.OWNER, Kind.CONFIG_MAP, map(ProxyRules.FOLLOWED_WITHIN, rules));
    }

    private void write(String rules) {
        ConfigMap now = rig.servers.get("gd9-a").get(Kind.CONFIG_MAP, Rig.NS, "edge-rules");
        rig.servers
                .get("gd9-a")
                .update(
                        Rig.OWNER,
                        Kind.CONFIG_MAP,
                        new ConfigMapBuilder(now).addToData("rules.json", rules).build());
    }

    private String rules() {
        return rig.servers
                .get("gd9-a")
                .get(Kind.CONFIG_MAP, Rig.NS, "edge-rules")
                .getData()
                .get("rules.json");
    }

    private Release release(String... routes) {
        return rig.start(spec(routes));
    }

    private ReleaseSpec spec(String... routes) {
        TrafficPolicy policy = new TrafficPolicy(
                true, List.of(routes), List.of(5, 200, 1000), List.of(), "", false, false, List.of(), 0, false, "", "");
        return rig.specs("cart", Rig.pods(1), Rig.pods(4), Rig.rest())
                .traffic(policy)
                .build();
    }

    private void endsClean(String image) {
        rig.settled();
        rig.assertClean("gd9-a", "cart", image, 10);
        assertThat(rig.servers.get("gd9-a").list(Kind.SERVICE, Rig.NS, null)).hasSize(1);
        assertThat(proxy.lost).as(rig::tail).isEmpty();
    }

    @Test
    void eachBatchGetsItsShareAndTheRulesAreRestoredAfterwards() {
        apply(RULES);
        Release release = release("ConfigMap/edge-rules");
        rig.until(() -> rig.checks.size() == 1);
        assertThat(rules()).contains("\"share\":0.5");
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean("cart:v2");
        assertThat(rules()).isEqualTo(RULES);
        assertThat(proxy.shares).contains(1L, 20L, 100L);
    }

    @Test
    void aRollbackMovesTrafficFirstAndKeepsExternalEdits() {
        apply(RULES);
        rig.judge = batch -> {
            if (batch.batch() == 1) {
                return CompletableFuture.completedFuture(new Verdict.Passed());
            }
            write(rules().replace("\n}", ",\n  \"new\": {}\n}"));
            return CompletableFuture.completedFuture(new Verdict.Rejected("5 % of the requests fail"));
        };
        Release release = release("ConfigMap/edge-rules");
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        endsClean("cart:v1");
        assertThat(rules()).isEqualTo(RULES.replace("\n}", ",\n  \"new\": {}\n}"));
    }

    private static boolean isRelevantWrite(PortCall call) {
        return call.write()
                && !call.kind().equals(Kind.LEASE)
                && (!call.kind().equals(Kind.CONFIG_MAP) || "edge-rules".equals(call.name()));
    }

    /**
     * The first process dies at various writes. A second process must then restore the proxy rules, although its
     * release specification does not mention them.
     */
    @ParameterizedTest
    @EnumSource(CrashPoint.class)
    void aRollbackByAnotherProcessRestoresTheRules(CrashPoint moment) {
        int died = 0;
        for (int write = 5; write < 100; write += 3) {
            ProxyReleaseTest fixture = new ProxyReleaseTest();
            fixture.apply(RULES);
            ControllerProcess process = new ControllerProcess();
            process.dieAt(ProxyReleaseTest::isRelevantWrite, write, moment);
            Release first = fixture.rig
                    .createEngine(process)
                    .start(fixture.spec("ConfigMap/edge-rules"), fixture.rig, IfBusy.REFUSE);
            fixture.rig.until(() -> !process.alive() || first.result().isDone());
            boolean ended = fixture
                    .rig
                    .servers
                    .get("gd9-a")
                    .get(Kind.DEPLOYMENT, Rig.NS, "cart")
                    .getMetadata()
                    .getLabels()
                    .keySet()
                    .stream()
                    .noneMatch(label -> label.equals("grey-release/release"));
            if (process.alive() || ended) {
                break;
            }
            died++;
            ReleaseSpec like = fixture.rig.specs("cart", Rig.rest()).build();
            Release back = fixture.rig.createEngine(new ControllerProcess()).rollBack(like, fixture.rig);
            int at = write;
            assertThat(fixture.rig.end(back).outcome())
                    .as(() -> "write " + at + "\n" + fixture.rig.tail())
                    .isEqualTo(Outcome.ROLLED_BACK);
            fixture.endsClean("cart:v1");
            assertThat(fixture.rules()).as("write %d", write).isEqualTo(RULES);
        }
        assertThat(died).isGreaterThan(5);
    }

    @Test
    void unparsableRulesPauseTheReleaseUntilTheyAreFixed() {
        apply(RULES);
        Release release = release("ConfigMap/edge-rules");
        rig.until(() -> rig.checks.size() == 1);
        String before = rules();
        write(before + "}");
        rig.untilLogged("PAUSED");
        assertThat(rig.tail()).contains("cannot parse the rules in rules.json of ConfigMap/edge-rules");
        write(before);
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean("cart:v2");
        assertThat(rules()).isEqualTo(RULES);
    }

    private ReleaseSpec hashed(String... routes) {
        TrafficPolicy policy = new TrafficPolicy(
                true,
                List.of(routes),
                List.of(),
                List.of(),
                "cookie mail",
                false,
                true,
                List.of(1, 25, 100),
                0,
                false,
                "",
                "");
        return rig.specs("cart", Rig.pods(1), Rig.pods(4), Rig.rest())
                .traffic(policy)
                .build();
    }

    @Test
    void usersWithTextIdsAreRoutedByHash() {
        apply(RULES);
        Release release = rig.start(hashed("ConfigMap/edge-rules"));
        rig.until(() -> rig.checks.size() == 2);
        assertThat(rules()).contains("\"crc32Below\":1073741824}");
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean("cart:v2");
        assertThat(rules()).isEqualTo(RULES);
    }

    @Test
    void textIdsAreRejectedIfAnyRouteIsNotAConfigMap() {
        apply(RULES);
        proxy.route("[{\"backendRefs\": [{\"name\": \"cart\", \"port\": 80}]}]");
        ReleaseResult result = rig.end(rig.start(hashed("ConfigMap/edge-rules", "HTTPRoute/cart")));
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason())
                .contains("HTTPRoute/cart cannot hash user IDs")
                .doesNotContain("ConfigMap/edge-rules cannot");
        assertThat(rules()).isEqualTo(RULES);
        assertThat(rig.servers.get("gd9-a").list(Kind.SERVICE, Rig.NS, null)).hasSize(1);
    }

    @Test
    void anUnlabelledConfigMapAndAnUnsupportedKindAreRejected() {
        rig.servers.get("gd9-a").create(Rig.OWNER, Kind.CONFIG_MAP, map("app", RULES));
        ReleaseResult result = rig.end(release("ConfigMap/edge-rules", "IngressRoute/cart"));
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason())
                .contains("ConfigMap/edge-rules in 'routes' does not exist or"
                        + " lacks the label grey-release/followed-within")
                .contains("IngressRoute/cart in 'routes' is of a kind that no installed traffic backend supports");
    }
}
