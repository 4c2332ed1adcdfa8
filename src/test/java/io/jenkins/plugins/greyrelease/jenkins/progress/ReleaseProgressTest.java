package io.jenkins.plugins.greyrelease.jenkins.progress;

import static j2html.TagCreator.div;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.picture.ReleaseTimeline;
import io.jenkins.plugins.greyrelease.picture.TimelineRecorder;
import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.release.ImageChange;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.GroupRig;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Follows simulated releases, stores their timelines as a run does, and reads the page. */
class ReleaseProgressTest {
    private static final PageReader READER = new PageReader(Language.ENGLISH, ZoneOffset.UTC);

    private Rig rig = new Rig(1, "gd9-a", "gd9-b").app("cart", 4).settled();
    private TimelineRecorder recorder = new TimelineRecorder(rig.time, rig.time.now());
    private Release release;

    private void follow(Release started) {
        release = started;
        recorder.follow(started);
    }

    private void start(Duration soak) {
        follow(rig.start(rig.specs("cart", Rig.pods(1), Rig.rest()).soak(soak).build()));
    }

    private void untilCheck(int count) {
        rig.judge = batch -> rig.checks.size() < count
                ? CompletableFuture.completedFuture(new Verdict.Passed())
                : new CompletableFuture<>();
        rig.until(() -> rig.checks.size() == count);
    }

    private String page() throws IOException {
        // The rig has its own hooks, so report the change that the recorder would otherwise see.
        recorder.watching(rig).changed();
        Duration sampled = rig.time.elapsed().plusSeconds(1);
        rig.time.after(Duration.ofSeconds(1), () -> {});
        rig.until(() -> rig.time.elapsed().compareTo(sampled) >= 0);
        ReleaseTimeline stored = ManifestJson.MAPPER.readValue(
                ManifestJson.MAPPER.writeValueAsBytes(recorder.recording()), ReleaseTimeline.class);
        assertThat(stored).isEqualTo(recorder.recording());
        return text(ReleaseProgress.of(
                stored, stored.picture(), recorder.now(), !release.result().isDone(), "canaryBatch"));
    }

    private static String text(ReleaseProgress progress) {
        return READER.page(() -> div(new FiguresMarkup(progress).tiles(READER), EvidenceMarkup.of(progress))
                        .render())
                .replaceAll("<[^>]*>", " ")
                .replaceAll(" +", " ");
    }

    @Test
    void showsVersionsShareCurrentBatchAndChanges() throws IOException {
        start(Duration.ZERO);
        untilCheck(1);

        assertThat(page())
                .contains(
                        "Old and new version v1 → v2 cart",
                        "% gd9-a, estimated from the ready pods",
                        "Batch 1 of 2 gd9-a")
                .contains("Batch 1 being checked 1/4 pods Batch 2 pending 4/4 pods gd9-b not started Batch 1 pending")
                .contains(".image: cart:v1 → cart:v2");
    }

    @Test
    void showsTheTimeLeftInAHold() throws IOException {
        start(Duration.ofMinutes(30));
        rig.untilLogged("soak: ");

        assertThat(page()).contains("Time left in the hold 30 min until", "Batch 2 done 4/4 pods Hold 30 min left");
        assertThat(release.picture().state()).contains("monitoring the new version in gd9-a");
    }

    @Test
    void aRollbackKeepsTheVersionsAndShowsWhereItStarted() throws IOException {
        start(Duration.ZERO);
        untilCheck(3);
        page();
        rig.clusters.keySet().forEach(cluster -> rig.invariants.permit(cluster, "cart", Integer.MAX_VALUE));
        release.command(Command.ROLL_BACK_NOW, "alice");
        rig.end(release);

        assertThat(page())
                .contains("v1 → v2", "Requests to the new version 0 %")
                .contains("gd9-a rolled back Batch 1 done 1/4 pods Batch 2 done")
                .contains("gd9-b rolled back Batch 1 stopped 1/4 pods Batch 2 not run");
    }

    @Test
    void aPromotionMarksUncheckedBatchesAsSkipped() throws IOException {
        start(Duration.ZERO);
        untilCheck(2);
        rig.clusters.keySet().forEach(cluster -> rig.invariants.permit(cluster, "cart", Integer.MAX_VALUE));
        release.command(Command.PROMOTE_NOW, "alice");
        rig.end(release);

        assertThat(page()).contains("gd9-a 100 % of the requests Batch 1 done 1/4 pods Batch 2 skipped");
    }

    @Test
    void aResumedReleaseKeepsWhatFinishedClustersNoLongerShow() throws IOException {
        start(Duration.ZERO);
        untilCheck(3);
        rig.untilLogged("CLUSTER_DONE");
        page();
        rig.until(release.detach()::isDone);
        follow(rig.rerun(
                rig.specs("cart", Rig.pods(1), Rig.rest()).soak(Duration.ZERO).build()));
        rig.until(() -> rig.checks.size() == 4);

        assertThat(page()).contains("gd9-a 100 % of the requests Batch 1 done 1/4 pods Batch 2 done 4/4 pods");
        assertThat(recorder.recording().outline().members().get(0).courses())
                .extracting(ReleaseOutline.Course::version)
                .containsOnly(new ImageChange("cart:v1", "cart:v2"));
    }

    @Test
    void aGroupShowsItsStagesAndTheVersionsOfEachMember() throws IOException {
        GroupRig group = GroupRig.checkout();
        rig = group.rig;
        recorder = new TimelineRecorder(rig.time, rig.time.now());
        follow(rig.start(group.spec()));
        untilCheck(1);

        assertThat(page())
                .contains(
                        "Stage 1 inventory v1 → v2", "Stage 1 pricing v1 → v2", "Stage 2 cart v1 → v2", "Stage 1 of 2")
                .contains("Stage 2 cart in gd9-a not started Batch 1 pending");
    }

    @Test
    void aVerdictReplacesTheMeasurementsOfItsGate() throws IOException {
        start(Duration.ZERO);
        untilCheck(1);
        CheckNotes notes = recorder.watching(rig).notes();
        GateResult.Gate gate = new GateResult.Gate("metricGate", Message.plain("errors"), "cart", List.of("gd9-a"), 1);

        notes.report(new GateResult(gate, GateResult.State.MEASURING, Message.plain("1 %"), Message.NONE, ""));
        assertThat(page()).contains("Measuring metricGate errors batch 1, gd9-a New version 1 % Old version –");

        notes.report(new GateResult(gate, GateResult.State.FAILED, Message.plain("9 %"), Message.plain("0 %"), ""));
        assertThat(page())
                .contains("Failed metricGate errors batch 1, gd9-a New version 9 % Old version 0 %")
                .doesNotContain("Measuring");
    }

    @Test
    void aTimelineOfAnEarlierVersionShowsItsVersionAndBatches() throws IOException {
        ReleaseTimeline stored = ManifestJson.MAPPER.readValue(
                Path.of("src/test/resources/stored/93587392/history.json").toFile(), ReleaseTimeline.class);

        assertThat(text(ReleaseProgress.of(stored, stored.picture(), stored.length(), false, "canaryBatch")))
                .contains("(no old version is recorded)", "Requests to the new version", "Batch 1 ")
                .doesNotContain("Changes", "Gate results");
    }
}
