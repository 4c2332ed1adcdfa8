package io.jenkins.plugins.greyrelease.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ProblemGroups;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanJson;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.LocalTimes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.release.SavedRelease;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows what a release would do, for {@code --dry-run} and {@code grey plan --against live}. */
record ReleasePreview(LiveSession session, PrintWriter out, PrintWriter err) {
    /**
     * Performs a dry run of a release, and returns the exit code.
     *
     * @param saved the saved plan that the release must match
     */
    int dryRun(ReleaseSpec release, IfBusy ifBusy, Optional<SavedRelease> saved) throws InterruptedException {
        Map<String, Object> result = new LinkedHashMap<>();
        session.setResult(result);
        out.println("dry run: nothing is changed");
        if (!release.isGroup()) {
            return dryRun(release, ifBusy, saved, result);
        }
        List<Map<String, Object>> members = new ArrayList<>();
        result.put("group", release.app());
        result.put("members", members);
        int code = ExitCodes.OK;
        for (ReleaseSpec member : release.members()) {
            members.add(new LinkedHashMap<>());
            code = Math.max(code, dryRun(member, ifBusy, saved, members.get(members.size() - 1)));
        }
        return code;
    }

    /** @param result receives the JSON for this app */
    private int dryRun(ReleaseSpec release, IfBusy ifBusy, Optional<SavedRelease> saved, Map<String, Object> result)
            throws InterruptedException {
        String app = release.namespace() + "/" + release.app();
        ReleaseForecast forecast = LiveSession.await(session.dryRun(release, ifBusy));
        result.put("app", app);
        if (forecast.plan().isEmpty()) {
            if (!forecast.createsNamespace() && !forecast.problems().isEmpty()) {
                result.put("problems", Message.texts(forecast.problems()));
                return reportRejection(forecast, app);
            }
            String remark = "a release of " + app + " would first "
                    + (forecast.createsNamespace()
                            ? "create namespace " + release.namespace()
                            : "roll back the release in progress")
                    + ". The release itself can be validated and planned only after that";
            result.put("remarks", List.of(remark));
            out.println(remark);
            return ExitCodes.OK;
        }
        Plan plan = forecast.plan().get();
        List<String> differences =
                saved.map(each -> each.differences(plan, forecast.running())).orElse(List.of());
        if (!differences.isEmpty()) {
            result.put("problems", differences);
            err.println("grey: the release no longer matches the saved plan. Create a new plan. Differences:");
            differences.forEach(each -> err.println("  " + each));
            return ExitCodes.BAD_INPUT;
        }
        result.put("remarks", remarks(forecast));
        result.put("plan", json(plan));
        print(forecast, plan, app);
        return ExitCodes.OK;
    }

    private static JsonNode json(Plan plan) {
        try {
            return Json.readTree(PlanJson.write(plan));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot convert the plan to JSON", e);
        }
    }

    /** Prints why there is no plan, and returns the exit code. */
    int reportRejection(ReleaseForecast forecast, String app) {
        err.println("grey: a release of " + app
                + (forecast.createsNamespace()
                        ? " cannot be planned yet. Run it without a plan, or create its namespace first:"
                        : " would be rejected:"));
        ProblemGroups.joined(forecast.problems())
                .forEach(problem ->
                        err.println("  " + LocalTimes.in(ZoneId.systemDefault(), session.withOptions(problem))));
        err.flush();
        return forecast.answered() ? ExitCodes.BAD_INPUT : ExitCodes.OPEN;
    }

    void print(ReleaseForecast forecast, Plan plan, String app) {
        out.println(app + ": " + CountText.of(plan.total(), "pod") + " in "
                + CountText.of(plan.desired().size(), "cluster") + ", plan hash "
                + plan.hash().substring(0, 16));
        remarks(forecast).forEach(out::println);
        out.println();
        out.print(plan.table());
        out.flush();
    }

    private List<String> remarks(ReleaseForecast forecast) {
        List<String> lines = new ArrayList<>();
        if (!forecast.resumedRelease().isEmpty()) {
            lines.add("release " + forecast.resumedRelease() + " is in progress and would be resumed");
        }
        lines.addAll(forecast.remarks());
        forecast.unproven().forEach(text -> lines.add("note: " + text));
        forecast.already().forEach(cluster -> lines.add(cluster + " already runs the new version"));
        return lines.stream().map(session::withOptions).toList();
    }
}
