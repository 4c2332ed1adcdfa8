/**
 * The common layer for HTTP calls to external systems. Calls are asynchronous, use an injected transport and clock, are
 * retried after transient failures, and fail with one exception type.
 *
 * <p>The transport is the abstract class {@link java.net.http.HttpClient}: the JDK's implementation in production (in
 * Jenkins, with Jenkins' proxy settings), and an in-process implementation in rehearsals. {@link RetryingClient} wraps
 * a transport and adds timeouts and retries for all callers, including generated clients. {@link HttpCaller} converts
 * the outcome of a call to a response or a failure.
 */
package io.jenkins.plugins.greyrelease.http;
