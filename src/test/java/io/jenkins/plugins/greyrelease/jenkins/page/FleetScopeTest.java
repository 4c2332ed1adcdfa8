package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.app;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.cluster;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.image;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.operation;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.page.FleetSnapshot.ClusterData;
import io.jenkins.plugins.greyrelease.jenkins.page.HistoryEntry.Id;
import io.jenkins.plugins.greyrelease.jenkins.page.Surveys.CachedResult;
import io.jenkins.plugins.greyrelease.jenkins.release.VersionsInService;
import io.jenkins.plugins.greyrelease.jenkins.release.VersionsInService.AppInCluster;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.DeployedApp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the data of hidden jobs has no effect on what a viewer without Overall/SystemRead receives. */
class FleetScopeTest {
    private static final String OWN_RUN = "run team/own job#1 (https://ci.example/1/)";
    private static final String HIDDEN_RUN = "run secret-job#1 (https://ci.example/secret/)";
    private static final AppKey CART = new AppKey("shop", "cart");
    private static final List<String> CLUSTERS = List.of("secret-a", "gd9-a", "gd9-b", "nh-a", "secret-b");
    private static final List<AppKey> APPS =
            List.of(CART, new AppKey("shop", "orders"), new AppKey("sales", "cart"), new AppKey("secret", "secret"));
    private static final List<DashboardQuery> QUERIES = Stream.of("", "history")
            .flatMap(view -> Stream.of(
                    Fleets.query("view", view),
                    Fleets.query("view", view, "q", "secret"),
                    Fleets.query("view", view, "q", "cart"),
                    Fleets.query("view", view, "status", "drift"),
                    Fleets.query("view", view, "status", "rolled-back"),
                    Fleets.query("view", view, "namespace", "secret"),
                    Fleets.query("view", view, "cluster", "secret-a")))
            .toList();

    private static AppInCluster place(AppKey app, String cluster, String release) {
        return new AppInCluster(app.app(), app.namespace(), cluster, "", release, "team/own job#1", "", "", null, null);
    }

    private static FleetSnapshot restricted(FleetScope scope, FleetSnapshot fleet) {
        return scope.restrict(fleet, new RunVisibility("team/own job"::equals));
    }

    private static String response(FleetSnapshot fleet, DashboardQuery query) {
        DashboardPage page = Fleets.page(fleet, query, Views.ENGLISH, false);
        return page.html("content", Views.ENGLISH) + page.json(Views.ENGLISH);
    }

    static IntStream seeds() {
        return IntStream.range(0, 40);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void responsesAreTheSameAsIfTheHiddenJobsDidNotExist(int seed) {
        Random random = new Random(seed);
        List<AppInCluster> places = new ArrayList<>();
        List<ClusterData> own = new ArrayList<>();
        List<ClusterData> all = new ArrayList<>();
        for (String name : CLUSTERS) {
            List<AppKey> released = APPS.stream()
                    .filter(key -> !(name + key.describe()).contains("secret") && random.nextBoolean())
                    .toList();
            released.forEach(key -> places.add(place(key, name, "r1")));
            ClusterData visible = cluster(
                    name,
                    released.stream()
                            .map(key -> app(key, key.app() + ":" + random.nextInt(2)))
                            .toList(),
                    released.stream()
                            .map(key -> release(new Id(key, "r1"), OWN_RUN, name, image("own:1"), "released", ""))
                            .toList());
            if (!released.isEmpty()) {
                own.add(visible);
            }
            all.add(withHiddenData(visible, released));
        }
        FleetSnapshot shown = restricted(new FleetScope().add(new VersionsInService(places)), new FleetSnapshot(all));

        for (DashboardQuery query : QUERIES) {
            assertThat(response(shown, query)).as(query.toString()).isEqualTo(response(new FleetSnapshot(own), query));
        }
        assertThat(response(new FleetSnapshot(all), Fleets.query())).contains("secret");
    }

    /** Adds the apps that only hidden jobs released, and releases and operations of hidden jobs on every app. */
    private static ClusterData withHiddenData(ClusterData visible, List<AppKey> released) {
        String name = visible.name();
        List<DeployedApp> apps = new ArrayList<>(visible.apps().report().orElseThrow());
        List<HistoryEntry> history = new ArrayList<>(visible.history().report().orElseThrow());
        for (AppKey key : APPS) {
            if (!released.contains(key)) {
                apps.add(app(key, "secret:1"));
                history.add(release(new Id(key, "r3"), "dave", name, image("secret:3"), "released", ""));
            }
            history.add(release(new Id(key, "r2"), HIDDEN_RUN, name, image("secret:2"), "rolled-back", "secret"));
            history.add(release(new Id(key, "r4"), "", name, image("secret:4"), "released", ""));
            history.add(operation(key, HIDDEN_RUN, name, "pod isolated"));
        }
        return released.isEmpty()
                ? new ClusterData(
                        name,
                        new CachedResult<>(Optional.of(apps), Optional.of(Instant.EPOCH), "secret", true),
                        Fleets.answered(history))
                : cluster(name, apps, history);
    }

    @ParameterizedTest
    @ValueSource(strings = {"superseded by " + HIDDEN_RUN, "cluster secret-a: no answer", "moved to secret-a."})
    void messagesThatNameAHiddenRunOrClusterAreWithheld(String message) {
        FleetSnapshot fleet = new FleetSnapshot(List.of(
                cluster("secret-a", List.of(), List.of()),
                cluster(
                        "gd9-a",
                        List.of(),
                        List.of(
                                release(new Id(CART, "r1"), OWN_RUN, "gd9-a", image("cart:2"), "superseded", message),
                                operation(CART, "dave", "gd9-a", message),
                                operation(CART, "erin", "gd9-a", "isolated in gd9-a by " + OWN_RUN)))));
        FleetScope scope = new FleetScope().add(new VersionsInService(List.of(place(CART, "gd9-a", "r1"))));

        assertThat(response(restricted(scope, fleet), Fleets.query("view", "history")))
                .contains("Superseded", "isolated in gd9-a")
                .doesNotContain("secret");
    }

    @Test
    void errorOfAVisibleClusterIsShownWithoutItsDetails() {
        CachedResult<List<DeployedApp>> failed =
                new CachedResult<>(Optional.empty(), Optional.empty(), "namespace secret is forbidden", false);
        FleetSnapshot fleet = new FleetSnapshot(List.of(new ClusterData("gd9-a", failed, Fleets.answered(List.of()))));

        assertThat(response(fleet, Fleets.query()))
                .contains("Cannot read cluster gd9-a")
                .doesNotContain("secret");
        assertThat(Fleets.html(fleet)).contains("namespace secret is forbidden");
    }

    @Test
    void groupMakesItsMembersVisibleOnlyInItsClusters() {
        AppKey group = new AppKey("shop", "checkout");
        List<DeployedApp> apps = List.of(app(CART, "cart:2"), app(new AppKey("shop", "secret"), "secret:1"));
        FleetSnapshot fleet = new FleetSnapshot(Stream.of("gd9-a", "secret-a")
                .map(name -> cluster(
                        name,
                        apps,
                        List.of(
                                release(new Id(group, "r1"), OWN_RUN, name, image("cart:2", "cart"), "released", ""),
                                release(
                                        new Id(group, "r2"),
                                        "dave",
                                        name,
                                        image("secret:1", "cart", "secret"),
                                        "released",
                                        ""))))
                .toList());
        FleetSnapshot shown =
                restricted(new FleetScope().add(new VersionsInService(List.of(place(group, "gd9-a", "r1")))), fleet);

        assertThat(response(shown, Fleets.query())).contains("shop/cart").doesNotContain("secret");
        assertThat(response(shown, Fleets.query("view", "history", "q", "shop/cart")))
                .contains("shop/checkout", "1–1 of 1")
                .doesNotContain("secret");
    }

    @Test
    void releaseInProgressCountsOnlyAfterItsPreflight() {
        FleetSnapshot fleet = new FleetSnapshot(List.of(cluster("gd9-a", List.of(app(CART, "cart:1")), List.of())));
        ReleaseStatus started = Views.inTheMiddle(Phase.FORWARD, "", false);
        ReleaseStatus requested =
                new ReleaseStatus("", "cart", "shop", "", Phase.PREFLIGHT, "", started.clusters(), null);

        assertThat(restricted(new FleetScope().add(started), fleet).versions()).hasSize(1);
        assertThat(restricted(new FleetScope().add(requested), fleet).clusters())
                .isEmpty();
    }
}
