package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.jenkins.page.Views.OPERATOR;
import static io.jenkins.plugins.greyrelease.jenkins.page.Views.READER;
import static io.jenkins.plugins.greyrelease.jenkins.page.Views.cluster;
import static io.jenkins.plugins.greyrelease.jenkins.page.Views.ended;
import static io.jenkins.plugins.greyrelease.jenkins.page.Views.inTheMiddle;
import static io.jenkins.plugins.greyrelease.jenkins.page.Views.live;
import static io.jenkins.plugins.greyrelease.jenkins.page.Views.page;
import static io.jenkins.plugins.greyrelease.jenkins.page.Views.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.picture.ReleaseTimeline;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class PageBodyTest {

    private static List<Element> all(String html, String name) throws Exception {
        // Close the input elements, which are the page's only void elements, so that the page parses as XML.
        String xml = html.replaceAll("(<input[^>]*[^/])>", "$1/>").replaceAll(" (open|hidden)=?(?=[ >])", " $1=\"\"");
        NodeList nodes = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(xml)))
                .getElementsByTagName(name);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }

    private static List<String> buttons(PageBody body, Viewer viewer) throws Exception {
        return all(body.page(viewer), "button").stream()
                .map(Element::getTextContent)
                .toList();
    }

    private static final ReleaseView IN_PROGRESS = live(inTheMiddle(Phase.FORWARD, "batch 2 of 3 in gd9-b", false));

    @Test
    void showsVersionAndStatusOfEachCluster() throws Exception {
        String html = page(IN_PROGRESS).page(OPERATOR);
        String text = all(html, "div").get(0).getTextContent();
        assertThat(text)
                .contains(
                        "cart x7f2a", "In progress batch 2 of 3 in gd9-b", "2.0 harbor.test.example/shop/cart", "shop")
                .contains("gd9-b 2 of 3", "4 of 5 new, 5 old, 10 desired", "under way: waiting for 4 pods to serve")
                .contains("runs the new version", "not its turn");
        assertThat(all(html, "figure")).as("nh-a has not started").hasSize(2);
        assertThat(all(html, "section").get(0).getAttribute("data-headline"))
                .isEqualTo("cart: In progress. batch 2 of 3 in gd9-b");
    }

    @Test
    void pageHasNoInlineStyleOrScriptEvenWithHostileText() throws Exception {
        ReleaseStatus hostile = status(
                Phase.PAUSED,
                "\"><script>alert(1)</script>",
                cluster("<img src=x onerror=alert(1)>", 1, 1, ClusterPhase.UNDER_WAY, true));
        PageBody body = new PageBody(
                List.of(live(hostile)),
                List.of(new PageLink("<b>go?</b>", "Answer", "../input/")),
                List.of(),
                false,
                Message.plain("none"));
        for (Element each : all(body.page(OPERATOR), "*")) {
            assertThat(each.getTagName()).isNotIn("script", "style", "img", "b");
            for (int i = 0; i < each.getAttributes().getLength(); i++) {
                String name = each.getAttributes().item(i).getNodeName();
                assertThat(name).isNotEqualTo("style").doesNotStartWith("on");
            }
        }
    }

    @Test
    void idsAreUniqueAndAccessibilityLabelsArePresent() throws Exception {
        ReleaseView other = new ReleaseView(
                "d4e5f6",
                "rollback",
                null,
                Views.START,
                IN_PROGRESS.picture(),
                IN_PROGRESS.timeline(),
                IN_PROGRESS.now(),
                List.of("gd9-b: batches 2 to 3 of 3"),
                Optional.empty());
        String html = page(IN_PROGRESS, other).page(OPERATOR);
        List<String> ids = new ArrayList<>();
        for (Element each : all(html, "*")) {
            if (each.hasAttribute("id")) {
                ids.add(each.getAttribute("id"));
            }
        }
        assertThat(ids).doesNotHaveDuplicates();
        assertThat(all(html, "section")).allMatch(section -> ids.contains(section.getAttribute("aria-labelledby")));
        assertThat(all(html, "th")).allMatch(cell -> cell.hasAttribute("scope"));
        assertThat(all(html, "table"))
                .allMatch(table -> table.getElementsByTagName("caption").getLength() == 1);
    }

    @Test
    void buttonsMatchReleaseState() throws Exception {
        assertThat(buttons(page(IN_PROGRESS), OPERATOR))
                .containsExactly("Pause", "Next batch", "Promote now", "Roll back now", "Abort");
        assertThat(buttons(page(live(inTheMiddle(Phase.PAUSED, "paused by alice", true))), OPERATOR))
                .containsExactly("Resume", "Next batch", "Promote now", "Roll back now", "Abort");
        assertThat(buttons(page(live(inTheMiddle(Phase.FORWARD, "is paused in gd9-b", true))), OPERATOR))
                .containsExactly("Pause", "Retry", "Next batch", "Promote now", "Roll back now", "Abort");
        assertThat(buttons(page(live(inTheMiddle(Phase.PROMOTING, "", false))), OPERATOR))
                .containsExactly("Pause", "Roll back now", "Abort");
        assertThat(buttons(page(live(inTheMiddle(Phase.BACK, "rolls back in all clusters", false))), OPERATOR))
                .isEmpty();
        assertThat(buttons(page(ended(inTheMiddle(Phase.FORWARD, "", false), Status.SUCCESS, "")), OPERATOR))
                .isEmpty();
    }

    @Test
    void aReleaseInProgressComesBeforeAnEndedOne() throws Exception {
        ReleaseView end = ended(inTheMiddle(Phase.ENDED, "", false), Status.SUCCESS, "");

        assertThat(all(page(end, IN_PROGRESS).page(READER), "section"))
                .extracting(each -> each.getAttribute("data-headline"))
                .containsExactly("cart: In progress. batch 2 of 3 in gd9-b", "cart: Released");
    }

    @Test
    void aHoldOffersNoNextBatch() throws Exception {
        ReleaseView holding = new ReleaseView(
                "a1b2c3",
                "blueGreen",
                null,
                Views.START,
                IN_PROGRESS.picture(),
                IN_PROGRESS.timeline(),
                IN_PROGRESS.now(),
                List.of(),
                Optional.empty());

        assertThat(buttons(page(holding), OPERATOR)).containsExactly("Pause", "Promote now", "Roll back now", "Abort");
    }

    @Test
    void promoteConfirmationListsUncheckedBatches() {
        assertThat(page(IN_PROGRESS).page(OPERATOR)).contains("Not checked yet: gd9-b: batches 2 to 3 of 3.");
        ReleaseControl promote =
                ReleaseControl.of(ReleaseControl.command("promote-now"), "cart", List.of("gd9-a: batch 3 of 3"));
        assertThat(Confirmation.of("a1b2c3", () -> promote, OPERATOR))
                .contains("Not checked yet: gd9-a: batch 3 of 3.");
    }

    @Test
    void jenkinsDoesNotAddItsJsonFieldToAFormThatIsRefreshed() throws Exception {
        assertThat(all(page(IN_PROGRESS).page(OPERATOR), "form").get(0).getAttribute("class"))
                .contains("no-json");
    }

    @Test
    void userWithoutControlPermissionSeesNoButtons() throws Exception {
        assertThat(buttons(page(IN_PROGRESS), READER)).isEmpty();
        assertThat(page(IN_PROGRESS).page(READER)).contains("gd9-b").doesNotContain("<form");
    }

    @Test
    void withoutJavaScriptConfirmationUsesSeparatePage() throws Exception {
        List<Element> buttons = all(page(IN_PROGRESS).page(OPERATOR), "button");
        assertThat(buttons.get(0).hasAttribute("formaction")).isFalse();
        assertThat(buttons.subList(1, 4)).allSatisfy(button -> {
            assertThat(button.getAttribute("formaction")).isEqualTo("confirm");
            assertThat(button.getAttribute("formmethod")).isEqualTo("get");
            assertThat(button.getAttribute("data-question")).contains("cart").contains("?");
        });
        assertThat(all(page(IN_PROGRESS).page(OPERATOR), "input"))
                .extracting(each -> each.getAttribute("name") + "=" + each.getAttribute("value"))
                .containsExactly("release=a1b2c3", "Jenkins-Crumb=c0ffee");
    }

    @Test
    void endedReleaseShowsOutcomeInsteadOfLastStatus() {
        ReleaseView end = ended(
                inTheMiddle(Phase.BACK, "rolls back in all clusters", false),
                Status.FAILURE,
                "check of batch 2 failed");
        assertThat(page(end).page(OPERATOR))
                .contains("Rolled back", "check of batch 2 failed")
                .doesNotContain("rolls back in all clusters");
        assertThat(page(end).live()).isFalse();
    }

    @Test
    void pendingInputsAreListedWithLinks() throws Exception {
        PageBody body = new PageBody(
                List.of(IN_PROGRESS),
                List.of(new PageLink("gd9-b: go on with batch 3?", "Answer", "../input/")),
                List.of(),
                true,
                Message.NONE);
        Element link = all(body.page(READER), "a").get(0);
        assertThat(link.getAttribute("href")).isEqualTo("../input/");
        assertThat(link.getParentNode().getTextContent()).contains("gd9-b: go on with batch 3?");
    }

    @Test
    void pageWithoutReleasesShowsEmptyMessage() {
        assertThat(page().page(READER)).contains("Nothing was released.");
    }

    @Test
    void chartsPrioritizeProblemClustersUnlessAllAreRequested() throws Exception {
        ClusterStatus[] hundred = IntStream.range(0, 100)
                .mapToObj(i -> cluster(
                        "c" + i, i < 90 ? 1 : 0, 1, i == 80 ? ClusterPhase.UNDER_WAY : ClusterPhase.NEW, i == 80))
                .toArray(ClusterStatus[]::new);
        ReleaseView view = live(status(Phase.FORWARD, "is paused in c80", hundred));
        String html = page(view).page(READER);
        assertThat(all(html, "figure")).hasSize(ClusterMarkup.DEFAULT_CHART_LIMIT);
        assertThat(html)
                .contains(
                        "cart in c80",
                        "Show the charts of all 100 clusters (only the 12 most relevant are shown)",
                        "?charts=all");
        Viewer allChartsViewer = new Viewer(Set.of(), "", "", READER.reader(), true);
        assertThat(all(page(view).page(allChartsViewer), "figure")).hasSize(100);
        assertThat(page(view).page(allChartsViewer)).contains("state?html=true&amp;charts=all");
    }

    @Test
    void jsonContainsStateAndOptionallyHtml() throws Exception {
        JsonNode data = ManifestJson.MAPPER.readTree(page(IN_PROGRESS).json(null));
        assertThat(data.get("live").booleanValue()).isTrue();
        JsonNode release = data.get("releases").get(0);
        assertThat(release.get("course").textValue()).isEqualTo("FORWARD");
        assertThat(release.get("state").textValue()).isEqualTo("batch 2 of 3 in gd9-b");
        assertThat(release.get("clusters").get(1).get("newReady").intValue()).isEqualTo(4);
        assertThat(data.has("html")).isFalse();
        assertThat(ManifestJson.MAPPER
                        .readTree(page(IN_PROGRESS).json(OPERATOR))
                        .get("html")
                        .textValue())
                .startsWith("<div id=\"grey-content\">")
                .contains("grey-a1b2c3");
    }

    @Test
    void etagChangesOnlyWithContent() {
        String json = page(IN_PROGRESS).json(OPERATOR);
        assertThat(PageBody.tag(json)).isEqualTo(PageBody.tag(page(IN_PROGRESS).json(OPERATOR)));
        assertThat(PageBody.tag(json)).isNotEqualTo(PageBody.tag(json + " ")).matches("\"[0-9a-f]{24}\"");
    }

    @Test
    void chartTimeAxisGrowsInSteps() {
        assertThat(end(1)).isEqualTo(5);
        assertThat(end(50)).isEqualTo(50);
        assertThat(end(51)).isEqualTo(60);
        assertThat(end(181)).isEqualTo(200);
        assertThat(end(199)).isEqualTo(200);
    }

    private static long end(long now) {
        return new ReleaseView(
                        "a1",
                        "canaryBatch",
                        null,
                        Views.START,
                        IN_PROGRESS.picture(),
                        ReleaseTimeline.empty(Views.START),
                        Duration.ofSeconds(now),
                        List.of("gd9-b: batches 2 to 3 of 3"),
                        Optional.empty())
                .end()
                .toSeconds();
    }

    @Test
    void writesSamplePageForManualReview(@TempDir Path dir) throws Exception {
        Path target = Path.of(System.getProperty("page.samples", dir.toString()));
        PageBody body = new PageBody(
                List.of(
                        IN_PROGRESS,
                        new ReleaseView(
                                "paused",
                                "canaryBatch",
                                null,
                                Views.START,
                                inTheMiddle(Phase.PAUSED, "paused by alice. Resume to go on", true),
                                IN_PROGRESS.timeline(),
                                IN_PROGRESS.now(),
                                List.of("gd9-b: batches 2 to 3 of 3"),
                                Optional.empty())),
                List.of(new PageLink("gd9-b: go on with batch 3?", "Answer", "../input/")),
                List.of(),
                true,
                Message.NONE);
        Files.writeString(target.resolve("page.html"), body.page(OPERATOR));
        assertThat(target.resolve("page.html")).isNotEmptyFile();
    }
}
