package io.jenkins.plugins.greyrelease.jenkins.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.reader.ChineseReader;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.AppVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.Version;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory.AppAction;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FleetMarkupTest {
    private static final AppKey CART = new AppKey("shop", "cart");
    private static final AppKey ORDERS = new AppKey("shop", "orders");

    private final FleetSnapshot fleet = new FleetSnapshot(
            List.of(
                    new AppVersions(
                            CART,
                            WorkloadKind.DEPLOYMENT,
                            List.of(
                                    new Version(List.of("cart:2"), List.of("gd9-a", "gd9-b"), List.of("gd9-b")),
                                    new Version(List.of("cart:1"), List.of("nh-a"), List.of()))),
                    new AppVersions(
                            ORDERS,
                            WorkloadKind.DEPLOYMENT,
                            List.of(new Version(List.of("orders:7"), List.of("nh-a"), List.of())))),
            List.of(release("r2", CART, Map.of("gd9-a", Stage.NEW, "gd9-b", Stage.UNDER_WAY), Optional.empty())),
            List.of(
                    action(CART, "gd9-a", "pod cart-5d8f-2xtzk isolated for 4h"),
                    action(CART, "nh-a", "moved from gd9-b to nh-a with 10 pods"),
                    action(ORDERS, "nh-a", "a command run in 1 pod"),
                    action(ORDERS, "nh-a", "returned from gd9-a to nh-a")),
            Map.of("nh-b", "does not answer"));

    private static AppAction action(AppKey app, String cluster, String text) {
        return new AppAction(app, cluster, new AppActionLog.Entry(Views.START, "bob", Message.plain(text)));
    }

    private static PastRelease release(
            String id, AppKey key, Map<String, Stage> clusters, Optional<PastRelease.End> end) {
        return new PastRelease(
                id,
                key,
                Views.START,
                "alice",
                Optional.empty(),
                clusters,
                List.of(new PastRelease.UserAction(Views.START, Message.plain("paused by carol"))),
                end,
                Optional.empty());
    }

    private static Surveys.CachedResult<FleetSnapshot> snapshot(FleetSnapshot fleet) {
        return new Surveys.CachedResult<>(Optional.of(fleet), Optional.of(Views.START), "", false);
    }

    @Test
    void showsVersionDriftAndUnreachableClusters() {
        assertThat(new FleetMarkup(Views.ENGLISH).page(snapshot(fleet)))
                .contains(
                        "differs between clusters", "release in progress", "No data from cluster nh-b: does not answer")
                .contains("<code>orders:7</code>", "2026-01-05 08:00:00", "alice");
    }

    @Test
    void showsUserActionsDuringAndOutsideReleases() {
        assertThat(new FleetMarkup(Views.ENGLISH).page(snapshot(fleet)))
                .contains("paused by carol", "pod cart-5d8f-2xtzk isolated for 4h", "bob");
    }

    @Test
    void historyDoesNotShowARollbackAsReleased() {
        ReleaseStartDetails details = new ReleaseStartDetails(
                "alice", List.of("cart:2"), List.of("cart:1"), "", 10, 1, List.of("10"), true, "", "", "", List.of());
        PastRelease rollback = new PastRelease(
                "r3",
                CART,
                Views.START,
                "alice",
                Optional.of(details),
                Map.of("gd9-a", Stage.NEW),
                List.of(),
                Optional.of(new PastRelease.End(Views.START, "released", Message.NONE)),
                Optional.empty());
        FleetSnapshot history = new FleetSnapshot(List.of(), List.of(rollback), List.of(), Map.of());

        assertThat(new FleetMarkup(Views.ENGLISH).html(snapshot(history)))
                .contains("rollback completed", "restored version:")
                .doesNotContain("released", "new version");
    }

    @Test
    void jobViewIsLimitedToItsAppsAndClusters() {
        FleetSnapshot own = fleet.only(Map.of(CART, Set.of("gd9-a")));

        assertThat(own.versions())
                .containsExactly(new AppVersions(
                        CART,
                        WorkloadKind.DEPLOYMENT,
                        List.of(new Version(List.of("cart:2"), List.of("gd9-a"), List.of()))));
        assertThat(own.releases()).singleElement().satisfies(release -> assertThat(release.clusters())
                .containsOnlyKeys("gd9-a"));
        assertThat(own.actions()).containsExactly(action(CART, "gd9-a", "pod cart-5d8f-2xtzk isolated for 4h"));
        assertThat(own.errors()).isEmpty();
    }

    @Test
    void allTextsHaveChineseTranslation() {
        Set<String> missing = new TreeSet<>();
        FleetSnapshot answered = new FleetSnapshot(fleet.versions(), fleet.releases(), fleet.actions(), Map.of());

        assertThat(new FleetMarkup(ChineseReader.collecting(missing)).page(snapshot(answered)))
                .contains("已部署的版本");
        assertThat(missing).as("texts that are missing from zh_CN.yaml").isEmpty();
    }
}
