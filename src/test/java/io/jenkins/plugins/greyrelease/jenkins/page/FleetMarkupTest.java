package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.app;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.cluster;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.html;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.image;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.operation;
import static io.jenkins.plugins.greyrelease.jenkins.page.Fleets.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.page.FleetSnapshot.ClusterData;
import io.jenkins.plugins.greyrelease.jenkins.page.HistoryEntry.Details;
import io.jenkins.plugins.greyrelease.jenkins.page.HistoryEntry.Id;
import io.jenkins.plugins.greyrelease.jenkins.page.Surveys.CachedResult;
import io.jenkins.plugins.greyrelease.jenkins.reader.ChineseReader;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.DeployedApp;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FleetMarkupTest {
    private static final AppKey CART = new AppKey("shop", "cart");
    private static final AppKey ORDERS = new AppKey("sales", "orders");
    private static final Id R1 = new Id(CART, "r1");

    private final FleetSnapshot fleet = new FleetSnapshot(List.of(
            cluster(
                    "gd9-a",
                    List.of(app(CART, "r.example/cart:2"), app(ORDERS, "r.example/orders:7")),
                    List.of(
                            release(R1, "alice", "gd9-a", image("cart:2"), "released", ""),
                            operation(CART, "bob", "gd9-a", "pod cart-5d8f-2xtzk isolated for 4h"))),
            cluster(
                    "gd9-b",
                    List.of(app(CART, "r.example/cart:2")),
                    List.of(release(R1, "alice", "gd9-b", image("cart:2"), "released", ""))),
            cluster(
                    "nh-a",
                    List.of(app(CART, "r.example/cart:1")),
                    List.of(release(new Id(ORDERS, "r2"), "carol", "nh-a", image("orders:8"), "rolled-back", "")))));

    @Test
    void matrixMarksOnlyTheClustersThatDiffer() {
        assertThat(html(fleet))
                .contains("2 versions", "in sync", "title=\"r.example/cart:2\">2<", "Drift (1)")
                .containsOnlyOnce("tone-warn\" title=\"r.example/cart:1\">≠ 1<");
    }

    @Test
    void matrixOfManyClustersShowsTheCommonVersionOnce() {
        FleetSnapshot large = new FleetSnapshot(IntStream.range(0, 20)
                .mapToObj(i -> cluster("c" + i, List.of(app(CART, i == 0 ? "cart:1.0" : "cart:2.0")), List.of()))
                .toList());

        assertThat(html(large))
                .containsOnlyOnce(">2.0<")
                .containsOnlyOnce(">≠ 1.0<")
                .contains(">✓</td>");
    }

    @Test
    void matrixIsFiltered() {
        assertThat(html(fleet, "status", "drift")).contains("shop/cart").doesNotContain("sales/orders");
        assertThat(html(fleet, "q", "ORDERS :7")).contains("sales/orders").doesNotContain("shop/cart");
        assertThat(html(fleet, "namespace", "sales")).contains("sales/orders").doesNotContain("shop/cart");
        assertThat(html(fleet, "cluster", "nh-a"))
                .contains("≠ r.example/cart:1")
                .doesNotContain("sales/orders", "cart:2");
        assertThat(html(fleet, "status", "nonsense")).contains("Nothing matches");
    }

    @Test
    void historyShowsAReleaseOnceWithItsColour() {
        assertThat(html(fleet, "view", "history"))
                .containsOnlyOnce("tone-good\">Released")
                .contains("gd9-a, gd9-b", "tone-bad\">Rolled back", "isolated for 4h", "1–3 of 3");
    }

    @Test
    void historyIsFiltered() {
        assertThat(html(fleet, "view", "history", "status", "rolled-back")).contains("carol", "1–1 of 1");
        assertThat(html(fleet, "view", "history", "q", "isolated")).contains("bob", "1–1 of 1");
        assertThat(html(fleet, "view", "history", "cluster", "gd9-b")).contains("alice", "1–1 of 1");
    }

    @Test
    void historyDoesNotShowARollbackAsReleased() {
        Details rollback = new Details(List.of("cart:1"), "", true, List.of());
        FleetSnapshot history = new FleetSnapshot(
                List.of(cluster("gd9-a", List.of(), List.of(release(R1, "alice", "gd9-a", rollback, "released", "")))));

        assertThat(html(history, "view", "history"))
                .contains("Rollback completed", "restored version:")
                .doesNotContain("Released", "new version");
    }

    @ParameterizedTest
    @CsvSource({
        "1,1–50,app-000",
        "2,51–100,app-050",
        "99,101–120,app-119",
        "0,1–50,app-049",
        "x,1–50,app-000",
        "99999999999,1–50,app-000"
    })
    void pagesKeepTheFiltersAndTolerateWrongNumbers(String page, String rows, String shown) {
        List<DeployedApp> apps = IntStream.range(0, 120)
                .mapToObj(i -> app(new AppKey("shop", "app-%03d".formatted(i)), "app:1"))
                .toList();

        assertThat(html(new FleetSnapshot(List.of(cluster("gd9-a", apps, List.of()))), "q", "app", "page", page))
                .contains(rows + " of 120", shown, "href=\".?q=app");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "history"})
    void textFromClustersAndFromTheUrlIsEscaped(String view) {
        String markup = "\"'><xss a=";
        AppKey key = new AppKey(markup, markup);
        Details details = new Details(List.of(markup), markup, false, List.of(markup));
        FleetSnapshot hostile = new FleetSnapshot(List.of(
                cluster(
                        markup,
                        List.of(app(key, markup)),
                        List.of(
                                release(
                                        new Id(key, markup),
                                        "run " + markup + " (https://\"><xss)",
                                        markup,
                                        details,
                                        markup,
                                        markup),
                                operation(key, "run x#1 (javascript:alert(1))", markup, markup))),
                new ClusterData("down", failed(markup), failed(markup))));

        assertThat(List.of(
                        html(hostile, "view", view),
                        html(hostile, "view", view, "q", markup, "cluster", markup, "namespace", markup),
                        html(hostile, "view", markup, "status", markup)))
                .allSatisfy(page ->
                        assertThat(page).contains("&lt;xss").doesNotContain("<xss", "\"'>", "href=\"javascript"));
    }

    private static <T> CachedResult<T> failed(String problem) {
        return new CachedResult<>(Optional.empty(), Optional.empty(), problem, false);
    }

    @Test
    void allTextsHaveChineseTranslation() {
        Set<String> missing = new TreeSet<>();
        PageReader chinese = ChineseReader.collecting(missing);

        assertThat(Fleets.page(fleet, Fleets.query("q", "cart"), chinese, true).html("content", chinese))
                .contains("2 个版本");
        assertThat(Fleets.page(fleet, Fleets.query("view", "history"), chinese, true)
                        .html("content", chinese))
                .contains("已回滚");
        assertThat(missing).as("texts that are missing from the catalog").isEmpty();
    }
}
