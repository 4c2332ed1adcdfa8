package io.jenkins.plugins.greyrelease.manifest;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PolicyKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds that a simulated cluster serves. */
public final class KnownKinds {
    private static final List<Kind<?>> CORE = List.of(
            Kind.DEPLOYMENT,
            Kind.REPLICA_SET,
            Kind.STATEFUL_SET,
            Kind.DAEMON_SET,
            Kind.CONTROLLER_REVISION,
            Kind.POD,
            Kind.NODE,
            Kind.SERVICE,
            Kind.CONFIG_MAP,
            Kind.SECRET,
            Kind.PVC,
            Kind.SERVICE_ACCOUNT,
            Kind.PRIORITY_CLASS,
            Kind.STORAGE_CLASS,
            Kind.JOB,
            Kind.CRON_JOB,
            Kind.EVENT,
            Kind.RESOURCE_QUOTA,
            Kind.LIMIT_RANGE,
            Kind.ENDPOINT_SLICE,
            Kind.HPA,
            Kind.PDB,
            Kind.NETWORK_POLICY,
            Kind.LEASE,
            Kind.SCALED_OBJECT,
            Kind.HTTP_ROUTE,
            Kind.GRPC_ROUTE,
            Kind.VIRTUAL_SERVICE,
            Kind.TRAEFIK_INGRESS_ROUTE,
            Kind.TRAEFIK_2_INGRESS_ROUTE,
            Kind.INGRESS,
            Kind.INGRESS_CLASS,
            Kind.TCP_ROUTE,
            Kind.TLS_ROUTE,
            Kind.REFERENCE_GRANT,
            Kind.GATEWAY,
            Kind.GATEWAY_CLASS,
            Kind.VPA);

    private static final List<Kind<?>> ALL = Stream.<Kind<?>>concat(
                    CORE.stream(), Stream.of(PolicyKind.values()).map(PolicyKind::kind))
            .toList();

    /** Kinds whose objects are not stored, but computed by the server on request. */
    private static final List<Kind<?>> COMPUTED = List.of(
            Kind.SELF_SUBJECT_ACCESS_REVIEW,
            Kind.SELF_SUBJECT_RULES_REVIEW,
            Kind.SELF_SUBJECT_REVIEW,
            Kind.POD_METRICS,
            Kind.NODE_METRICS);

    private KnownKinds() {}

    /**
     * Finds a kind by its name and API group. The group is taken from {@code apiVersion}, whose version part is
     * ignored.
     */
    public static Optional<Kind<?>> find(String apiVersion, String kind) {
        String group = apiVersion.contains("/") ? apiVersion.substring(0, apiVersion.indexOf('/')) : "";
        return ALL.stream()
                .filter(k -> k.kind().equals(kind) && k.group().equals(group))
                .findFirst();
    }

    /** Returns the kinds whose objects are stored. */
    public static List<Kind<?>> stored() {
        return ALL;
    }

    /** Returns all kinds that have an API path. */
    public static List<Kind<?>> served() {
        return Stream.concat(ALL.stream(), COMPUTED.stream()).toList();
    }

    /** Whether a simulated cluster serves the given kind in exactly the given API version. */
    public static boolean serves(Kind<?> kind) {
        return COMPUTED.contains(kind) || ALL.contains(kind);
    }

    /** The kind that is served under this path of the API. */
    public static Optional<Kind<?>> served(String group, String version, String plural) {
        return Stream.concat(ALL.stream(), COMPUTED.stream())
                .filter(k -> k.plural().equals(plural)
                        && k.group().equals(group)
                        && k.version().equals(version))
                .findFirst();
    }

    /** Converts an {@code autoscaling/v1} HPA to {@code autoscaling/v2}, as the real server does. */
    static Map<String, Object> hpaFromV1(Map<String, Object> v1) {
        Map<String, Object> v2 = new LinkedHashMap<>(v1);
        v2.put("apiVersion", Kind.HPA.apiVersion());
        v2.remove("status");
        if (v1.get("spec") instanceof Map<?, ?> given) {
            Map<String, Object> spec = new LinkedHashMap<>();
            given.forEach((key, value) -> spec.put(String.valueOf(key), value));
            Object cpu = spec.remove("targetCPUUtilizationPercentage");
            if (cpu != null) {
                Map<String, Object> target = Map.of("type", "Utilization", "averageUtilization", cpu);
                Map<String, Object> resource = Map.of("name", "cpu", "target", target);
                spec.put("metrics", List.of(Map.of("type", "Resource", "resource", resource)));
            }
            v2.put("spec", spec);
        }
        return v2;
    }
}
