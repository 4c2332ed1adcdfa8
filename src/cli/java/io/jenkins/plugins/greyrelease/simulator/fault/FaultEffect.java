package io.jenkins.plugins.greyrelease.simulator.fault;

import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import java.time.Duration;

/** What a fault does to a call. */
public sealed interface FaultEffect {

    /**
     * The server refuses; nothing is done.
     *
     * @param status HTTP status
     * @param retryAfter null if the server does not say
     */
    record Refuse(Reason reason, int status, String answer, Duration retryAfter) implements FaultEffect {}

    /** Somebody on the way, such as a proxy without a server behind it, finds no such page; nothing is done. */
    record NotThere() implements FaultEffect {}

    /**
     * Admission webhooks take their time before the write is done. A client that hangs up meanwhile cancels it.
     *
     * @param length how long all of them take
     */
    record Admission(Duration length) implements FaultEffect {}

    /** The request never arrives: a timeout, nothing is done. */
    record LoseRequest() implements FaultEffect {}

    /** The request is carried out, its answer never arrives: a timeout, although it is done. */
    record LoseAnswer() implements FaultEffect {}

    /**
     * Takes longer. What takes longer than the port's timeout is a timeout; the write may land after it.
     *
     * @param there extra time until the server has the request
     * @param back extra time until the answer is back
     */
    record Delay(Duration there, Duration back) implements FaultEffect {}
}
