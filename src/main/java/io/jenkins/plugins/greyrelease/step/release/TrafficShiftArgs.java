package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The arguments of {@code trafficShift}.
 *
 * @param share tenths of a percent
 * @param allowDecrease see {@link TrafficShift}
 */
public record TrafficShiftArgs(int share, boolean allowDecrease) implements ClusterlessTask {

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static TrafficShiftArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(TrafficShiftSpec.TRAFFIC_SHIFT, given);
        OptionalInt share = TrafficArgument.tenths(String.valueOf(reader.value("weight")));
        if (reader.has("weight") && share.isEmpty()) {
            reader.bad("weight", "must be a percentage from 0 to 100 with at most one decimal");
        }
        boolean allowDecrease = reader.flag("allowDecrease");
        reader.end();
        return new TrafficShiftArgs(share.orElse(0), allowDecrease);
    }

    @Override
    public boolean onlyAsks() {
        return true;
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new TrafficShiftRun(host, this);
    }
}
