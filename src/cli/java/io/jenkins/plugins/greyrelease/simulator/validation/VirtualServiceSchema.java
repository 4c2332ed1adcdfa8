package io.jenkins.plugins.greyrelease.simulator.validation;

import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.BOOLEAN;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.INTEGER;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.NUMBER;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.STRING;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.listOf;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.mapOf;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.object;

/** The {@code spec} of Istio's VirtualService. The CRD has no defaults. */
final class VirtualServiceSchema {

    private static final Schema STRINGS = listOf(STRING);
    private static final Schema UINT32 = INTEGER.range(0, 0xffff_ffffL);
    private static final Schema PERCENTAGE = object().field("value", NUMBER);

    private static final Schema STRING_MATCH = object().field("exact prefix regex", STRING)
            .rule(
                    "must validate one and only one schema (oneOf)",
                    match -> match.all().size() <= 1);

    private static final Schema DESTINATION =
            object().required("host", STRING).field("subset", STRING).field("port", object().field("number", UINT32));

    private static final Schema WEIGHTED = object().required("destination", DESTINATION)
            .field("weight", INTEGER.range(Integer.MIN_VALUE, Integer.MAX_VALUE));

    private static final Schema HEADERS = object().field(
                    "request response", object().field("add set", mapOf(STRING)).field("remove", STRINGS));

    private static final Schema SOURCE = object().field("gateways", STRINGS)
            .field("port", UINT32)
            .field("sourceLabels", mapOf(STRING))
            .field("sourceNamespace", STRING);

    private static final Schema HTTP_MATCH = SOURCE.field("authority method scheme uri", STRING_MATCH)
            .field("headers queryParams withoutHeaders", mapOf(STRING_MATCH))
            .field("ignoreUriCase", BOOLEAN)
            .field("name statPrefix", STRING);

    private static final Schema CORS = object().field("allowCredentials", BOOLEAN)
            .field("allowHeaders allowMethods allowOrigin exposeHeaders", STRINGS)
            .field("allowOrigins", listOf(STRING_MATCH))
            .field("maxAge unmatchedPreflights", STRING);

    private static final Schema ABORT = object().field("grpcStatus http2Error", STRING)
            .field("httpStatus", INTEGER)
            .field("percentage", PERCENTAGE);

    private static final Schema DELAY = object().field("exponentialDelay fixedDelay", STRING)
            .field("percent", INTEGER)
            .field("percentage", PERCENTAGE);

    private static final Schema REDIRECT = object().field("authority derivePort prefixRewrite scheme uri", STRING)
            .field("port redirectCode", UINT32);

    private static final Schema RETRIES = object().field("attempts", INTEGER)
            .field("backoff perTryTimeout retryOn", STRING)
            .field("retryIgnorePreviousHosts retryRemoteLocalities", BOOLEAN);

    private static final Schema REWRITE =
            object().field("authority uri", STRING).field("uriRegexRewrite", object().field("match rewrite", STRING));

    private static final Schema HTTP = object().field("name timeout", STRING)
            .field("match", listOf(HTTP_MATCH))
            .field("route", listOf(WEIGHTED.field("headers", HEADERS)))
            .field("headers", HEADERS)
            .field("mirror", DESTINATION)
            .field("mirrorPercent mirror_percent", UINT32)
            .field("mirrorPercentage", PERCENTAGE)
            .field(
                    "mirrors",
                    listOf(object().required("destination", DESTINATION).field("percentage", PERCENTAGE)))
            .field("corsPolicy", CORS)
            .field("delegate", object().field("name namespace", STRING))
            .field(
                    "directResponse",
                    object().required("status", UINT32).field("body", object().field("bytes string", STRING)))
            .field("fault", object().field("abort", ABORT).field("delay", DELAY))
            .field("redirect", REDIRECT)
            .field("retries", RETRIES)
            .field("rewrite", REWRITE);

    private static final Schema CONNECTION = SOURCE.field("destinationSubnets", STRINGS);

    private static final Schema TCP =
            object().field("route", listOf(WEIGHTED)).field("match", listOf(CONNECTION.field("sourceSubnet", STRING)));

    private static final Schema TLS = TCP.required("match", listOf(CONNECTION.required("sniHosts", STRINGS)));

    static final Schema SPEC = object().field("exportTo gateways hosts", STRINGS)
            .field("http", listOf(HTTP))
            .field("tcp", listOf(TCP))
            .field("tls", listOf(TLS));

    private VirtualServiceSchema() {}
}
