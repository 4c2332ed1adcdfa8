package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The state that is shared by all moves of one failover run.
 *
 * @param serial the executor on which all of this state is accessed
 * @param unlockable the namespaces in which the run has no permission to write Leases; a move adds a namespace when its
 *     write is forbidden
 */
record MoveContext(
        FailoverSettings settings,
        FailoverRank rank,
        Scheduler scheduler,
        Ids ids,
        Executor serial,
        RequestSwitch requests,
        Rollbacks rollbacks,
        HoldStarts holdStarts,
        Consumer<String> log,
        Set<String> unlockable) {}
