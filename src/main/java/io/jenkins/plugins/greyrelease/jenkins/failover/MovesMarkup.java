package io.jenkins.plugins.greyrelease.jenkins.failover;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.failover.MoveProgress.State;
import j2html.tags.ContainerTag;
import java.util.List;

/** The moves of a run's failovers as a table, in English. */
final class MovesMarkup {

    private static final List<String> COLUMNS = List.of("App", "Source", "Target", "Pods", "State");

    private MovesMarkup() {}

    /** @param isBuilding whether the run is still in progress */
    static String of(List<MoveProgress> moves, boolean isBuilding) {
        return div().withClass("grey-page")
                .with(
                        p(strong("Failover")),
                        div().withClass("grey-scroll")
                                .attr("tabindex", "0")
                                .attr("role", "region")
                                .attr("aria-label", "Failover")
                                .with(table().withClass("jenkins-table")
                                        .with(
                                                thead(tr(each(COLUMNS, column -> th(column)
                                                        .attr("scope", "col")))),
                                                tbody(each(moves, move -> row(move, isBuilding))))),
                        iff(
                                !isBuilding,
                                p("This is the state at the end of the run. The command grey status shows the current state.")
                                        .withClass("grey-muted")))
                .render();
    }

    private static ContainerTag<?> row(MoveProgress move, boolean isBuilding) {
        return tr(
                td(move.app()).attr("role", "rowheader").attr("translate", "no"),
                td(move.from()).attr("translate", "no"),
                td(move.to()).attr("translate", "no"),
                td(move.pods() == 0 ? "" : Integer.toString(move.pods())),
                td(
                        div(describe(move.state() == State.MOVING && !isBuilding ? State.INCOMPLETE : move.state())),
                        div(move.message()).withClass("grey-muted").attr("translate", "no")));
    }

    private static String describe(State state) {
        return switch (state) {
            case MOVING -> "pods are moving";
            case FAILED_OVER -> "failed over";
            case RETURNED -> "returned";
            case ARRIVED -> "already in the destination";
            case SOURCE_OFF -> "failed over; the source is off and is not scaled down yet";
            case INCOMPLETE -> "not finished; both clusters may have pods";
            case REJECTED -> "cannot move";
        };
    }
}
