package io.jenkins.plugins.greyrelease.simulator.validation;

import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.BOOLEAN;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.INTEGER;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.STRING;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.listOf;
import static io.jenkins.plugins.greyrelease.simulator.validation.Schema.object;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The schemas of the filter lists of HTTPRoute and GRPCRoute. */
final class GatewayFilters {

    /** A filter type, and the field that holds its settings. */
    private record Filter(String type, String field, Schema settings, boolean repeatable) {}

    private static final Schema HEADERS = object().field(
                    "add set", listOf(GatewayTypes.HEADER).items(0, 16).keyedByName())
            .field("remove", listOf(STRING).items(0, 16).distinct());

    private static final Schema FRACTION = object().required("numerator", INTEGER.range(0, Integer.MAX_VALUE))
            .field("denominator", INTEGER.range(1, Integer.MAX_VALUE).byDefault(100))
            .rule(
                    "numerator must be less than or equal to denominator",
                    fraction -> fraction.number("numerator") <= fraction.number("denominator"));

    private static final Schema MIRROR = object().required("backendRef", GatewayTypes.BACKEND)
            .field("percent", INTEGER.range(0, 100))
            .field("fraction", FRACTION)
            .rule(
                    "Only one of percent or fraction may be specified in HTTPRequestMirrorFilter",
                    mirror -> !(mirror.has("percent") && mirror.has("fraction")));

    private static final Schema PATH = object().required("type", STRING.oneOf("ReplaceFullPath ReplacePrefixMatch"))
            .field("replaceFullPath replacePrefixMatch", STRING.length(0, 1024))
            .rule(
                    "replaceFullPath must be specified when, and only when, type is set to 'ReplaceFullPath'",
                    path -> path.has("replaceFullPath") == path.text("type").equals("ReplaceFullPath"))
            .rule(
                    "replacePrefixMatch must be specified when, and only when, type is set to 'ReplacePrefixMatch'",
                    path -> path.has("replacePrefixMatch") == path.text("type").equals("ReplacePrefixMatch"));

    private static final Schema REWRITE =
            object().field("hostname", GatewayTypes.DNS_NAME).field("path", PATH);

    private static final Schema REDIRECT = REWRITE.field("port", GatewayTypes.PORT)
            .field("scheme", STRING.oneOf("http https"))
            .field("statusCode", INTEGER.oneOf("301 302 303 307 308").byDefault(302));

    private static final Schema EXTENSION = object().required("group", GatewayTypes.GROUP)
            .required("kind", GatewayTypes.KIND)
            .required("name", GatewayTypes.OBJECT_NAME);

    private static final Schema CORS = object().field("allowCredentials", BOOLEAN)
            .field(
                    "allowHeaders allowMethods allowOrigins exposeHeaders",
                    listOf(STRING).items(0, 64).distinct())
            .field("maxAge", INTEGER.range(1, Integer.MAX_VALUE).byDefault(5));

    private static final Schema AUTH = object().required("backendRef", GatewayTypes.BACKEND)
            .required("protocol", STRING.oneOf("HTTP GRPC"))
            .field("forwardBody", object().field("maxSize", INTEGER))
            .field("grpc", object().field("allowedHeaders", listOf(STRING)))
            .field(
                    "http",
                    object().field("allowedHeaders allowedResponseHeaders", listOf(STRING))
                            .field("path", STRING));

    private static final List<Filter> COMMON = List.of(
            new Filter("RequestHeaderModifier", "requestHeaderModifier", HEADERS, false),
            new Filter("ResponseHeaderModifier", "responseHeaderModifier", HEADERS, false),
            new Filter("RequestMirror", "requestMirror", MIRROR, true),
            new Filter("ExtensionRef", "extensionRef", EXTENSION, true));

    private static final List<Filter> HTTP_ONLY = List.of(
            new Filter("RequestRedirect", "requestRedirect", REDIRECT, false),
            new Filter("URLRewrite", "urlRewrite", REWRITE, false),
            new Filter("CORS", "cors", CORS, false),
            new Filter("ExternalAuth", "externalAuth", AUTH, true));

    static final Schema GRPC = filters(COMMON);

    static final Schema HTTP = filters(
                    Stream.concat(COMMON.stream(), HTTP_ONLY.stream()).toList())
            .rule(
                    "May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both",
                    filters -> count(filters, "RequestRedirect") == 0 || count(filters, "URLRewrite") == 0);

    private GatewayFilters() {}

    private static Schema filters(List<Filter> known) {
        Schema filter = object().required(
                        "type", STRING.oneOf(known.stream().map(Filter::type).collect(Collectors.joining(" "))));
        for (Filter each : known) {
            filter = filter.field(each.field(), each.settings())
                    .rule(
                            "filter." + each.field() + " must be nil if the filter.type is not " + each.type(),
                            given -> !given.has(each.field())
                                    || given.text("type").equals(each.type()))
                    .rule(
                            "filter." + each.field() + " must be specified for " + each.type() + " filter.type",
                            given -> given.has(each.field())
                                    || !given.text("type").equals(each.type()));
        }
        Schema list = listOf(filter).items(0, 16);
        for (Filter each : known) {
            if (!each.repeatable()) {
                list = list.rule(each.type() + " filter cannot be repeated", given -> count(given, each.type()) <= 1);
            }
        }
        return list;
    }

    private static long count(Fields filters, String type) {
        return filters.all().stream()
                .filter(each -> each.text("type").equals(type))
                .count();
    }
}
