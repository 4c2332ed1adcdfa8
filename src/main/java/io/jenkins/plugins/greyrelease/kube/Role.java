package io.jenkins.plugins.greyrelease.kube;

import java.util.List;
import java.util.stream.Stream;

/**
 * The single source of the RBAC permissions that the steps need. {@code examples/rbac} defines each role as a
 * ClusterRole of the same name, and tests check both against the calls that are actually made.
 *
 * <p>The roles include kinds that only some clusters serve (KEDA, Istio, the Vertical Pod Autoscaler). An API server
 * returns 403 before it checks whether a kind exists, so without the permission a client cannot determine whether the
 * kind is installed.
 *
 * @param name the ClusterRole's name
 * @param file the file in {@code examples/rbac}
 * @param steps the Pipeline steps and {@code grey} commands that need the role
 * @param clusterWide whether the role is needed cluster-wide, for example for cluster-scoped kinds
 */
public record Role(String name, String file, List<String> steps, boolean clusterWide, List<Right> rights) {

    /** Releases and rollbacks. */
    public static final Role RELEASE = new Role(
            "grey-release",
            "release.yaml",
            List.of("canaryBatch", "rollback"),
            false,
            List.of(
                    Right.toChange(
                            "get list watch create patch delete",
                            Kind.DEPLOYMENT,
                            "to make, scale and remove the canary"),
                    Right.toChange(
                            "get list watch patch delete",
                            Kind.REPLICA_SET,
                            "to hand the canary's pods over to the Deployment"),
                    Right.to("list watch", Kind.POD, "to count pods"),
                    Right.to("list watch", Kind.ENDPOINT_SLICE, "to see which pods serve"),
                    Right.to("get list watch", Kind.SERVICE, "to see whether the canary gets traffic"),
                    Right.to("list", Kind.PDB, "to see whether the canary is protected"),
                    Right.to("list", Kind.NETWORK_POLICY, "to see whether the canary can be reached"),
                    Right.to("list", Kind.DESTINATION_RULE, "to see whether Istio routes to the canary"),
                    Right.to("list", Kind.RESOURCE_QUOTA, "to see whether there is room"),
                    Right.to("get", Kind.PVC, "to see whether two pods can share the volumes"),
                    Right.to("get", Kind.STATEFUL_SET, "to say that an app is none that can be released"),
                    Right.to("get", Kind.DAEMON_SET, "to say that an app is none that can be released"),
                    Right.to("get list watch patch", Kind.HPA, "to hold the autoscaler during the hand-over"),
                    Right.to("get list watch patch", Kind.SCALED_OBJECT, "to hold KEDA during the hand-over"),
                    Right.to("list", Kind.VPA, "to see whether the vertical autoscaler would restart pods"),
                    Right.toChange("get create patch", Kind.CONFIG_MAP, "to keep the record"),
                    Right.toChange("get create patch delete", Kind.LEASE, "to say who drives the release")));

    /** For configuration releases, in addition to {@link #RELEASE}. */
    public static final Role CONFIG = new Role(
            "grey-config",
            "config.yaml",
            List.of("canaryBatch(config: …)", "blueGreen(config: …)"),
            false,
            List.of(Right.to("list delete", Kind.CONFIG_MAP, "to delete configuration that no version reads")));

    /** For releases that set route weights, in addition to {@link #RELEASE}. */
    public static final Role TRAFFIC = new Role(
            "grey-traffic",
            "traffic.yaml",
            List.of("blueGreen", "canaryBatch(traffic: …)"),
            false,
            List.of(
                    Right.to("create patch delete", Kind.SERVICE, "to make a Service for each version"),
                    Right.ofRoutes(Kind.HTTP_ROUTE),
                    Right.ofRoutes(Kind.GRPC_ROUTE),
                    Right.ofRoutes(Kind.VIRTUAL_SERVICE)));

    /** Releases of apps whose Services or rules have policies, in addition to {@link #TRAFFIC}. */
    public static final Role TRAFFIC_POLICIES = new Role(
            "grey-traffic-policies",
            "traffic-policies.yaml",
            List.of("canaryBatch(traffic: …) with policies"),
            false,
            Stream.concat(
                            Stream.of(PolicyKind.values()).map(Right::ofPolicies),
                            Stream.of(Kind.INGRESS, Kind.TCP_ROUTE, Kind.TLS_ROUTE)
                                    .map(kind -> Right.to("list", kind, "to name a route that cannot be divided")))
                    .toList());

    /** For releases that write proxy rules, in addition to {@link #TRAFFIC}. */
    public static final Role PROXY_RULES = new Role(
            "grey-proxy-rules",
            "proxy-rules.yaml",
            List.of("canaryBatch(traffic: [routes: ['ConfigMap/…']])"),
            false,
            List.of(Right.ofRoutes(Kind.CONFIG_MAP)));

    /** For proxies that watch rules and endpoints. */
    public static final Role PROXIES = new Role(
            "grey-proxies",
            "proxies.yaml",
            List.of("traffic"),
            false,
            List.of(
                    Right.to("list watch", Kind.CONFIG_MAP, "to follow the rules"),
                    Right.to("list watch", Kind.SERVICE, "to see which port a Service leads to"),
                    Right.to("list watch", Kind.ENDPOINT_SLICE, "to see which pods serve")));

    /** For reading the routes' Gateways in any namespace, in addition to {@link #TRAFFIC}. */
    public static final Role GATEWAYS = new Role(
            "grey-gateways",
            "gateways.yaml",
            List.of("canaryBatch(traffic: [mirror: …])"),
            true,
            List.of(
                    Right.to("get", Kind.GATEWAY, "to see through which gateway requests come"),
                    Right.to("get", Kind.GATEWAY_CLASS, "to see what the gateway supports")));

    /** For probing whether gateway pods have applied a route, in addition to {@link #TRAFFIC}. */
    public static final Role GATEWAY_PROBES = new Role(
            "grey-gateway-probes",
            "gateway-probes.yaml",
            List.of("canaryBatch(traffic: …) without waits of 10 seconds"),
            false,
            List.of(
                    Right.to("get", Kind.GATEWAY, "to see where the gateway listens"),
                    Right.to("list", Kind.SERVICE, "to find the Service in front of the gateway's pods"),
                    Right.to("list", Kind.ENDPOINT_SLICE, "to find the gateway's pods"),
                    Right.to("get", Kind.POD, "proxy", "to ask them whether they follow a route")));

    /** For reading the logs of both versions in a release, in addition to {@link #RELEASE}. */
    public static final Role LOG_GATE = new Role(
            "grey-log-gate",
            "log-gate.yaml",
            List.of("logGate"),
            false,
            List.of(
                    Right.to("list", Kind.POD, "to see which pods run which version"),
                    Right.to("get", Kind.POD, "log", "to count lines in their logs")));

    /** For writing and checking autoscalers. */
    public static final Role HPA_POLICY = new Role(
            "grey-hpa-policy",
            "hpa-policy.yaml",
            List.of("hpaPolicy"),
            false,
            List.of(
                    Right.to("get", Kind.DEPLOYMENT, "to see what is to be scaled"),
                    Right.to("list", Kind.POD, "to see what pods ask for"),
                    Right.toChange("list create patch", Kind.HPA, "to write the autoscaler"),
                    Right.to("list", Kind.SCALED_OBJECT, "to see whether KEDA scales the app"),
                    Right.to("list", Kind.VPA, "to see whether the vertical autoscaler works against it"),
                    Right.to("list", Kind.RESOURCE_QUOTA, "to see whether there is room for the most pods")));

    /** For checking PodDisruptionBudgets and creating missing ones. */
    public static final Role PDB_GUARD = new Role(
            "grey-pdb-guard",
            "pdb-guard.yaml",
            List.of("pdbGuard"),
            false,
            List.of(
                    Right.to("get list", Kind.DEPLOYMENT, "to see what has to be covered"),
                    Right.to("list", Kind.STATEFUL_SET, "to see what has to be covered"),
                    Right.to("list", Kind.POD, "to see which pods a budget covers"),
                    Right.to("list", Kind.HPA, "to see how few pods are left at times"),
                    Right.to("list", Kind.SCALED_OBJECT, "to see how few pods are left at times"),
                    Right.toChange("list create patch delete", Kind.PDB, "to check budgets and make missing ones")));

    /** For draining nodes, which run pods from all namespaces. */
    public static final Role NODE_MAINTENANCE = new Role(
            "grey-node-maintenance",
            "node-maintenance.yaml",
            List.of("nodeMaintenance"),
            true,
            List.of(
                    Right.toChange("get list watch patch", Kind.NODE, "to cordon nodes"),
                    Right.to("list watch", Kind.POD, "to see what runs on a node"),
                    Right.to("create", Kind.POD, "eviction", "to empty a node without breaking a budget"),
                    Right.to("list watch", Kind.PDB, "to see which pods may go at once"),
                    Right.toChange(
                            "get list watch patch", Kind.DEPLOYMENT, "to make room before the only pod of an app goes"),
                    Right.to("list watch", Kind.REPLICA_SET, "to see which app a pod is of"),
                    Right.to("list watch", Kind.STATEFUL_SET, "to see which app a pod is of"),
                    Right.to("list", Kind.SERVICE, "to see whether an app is served elsewhere"),
                    Right.to("list", Kind.ENDPOINT_SLICE, "to see whether an app is served elsewhere"),
                    Right.toChange("get create patch delete", Kind.LEASE, "to be the only one who empties nodes")));

    /** For labelling nodes. */
    public static final Role NODE_LABELS = new Role(
            "grey-node-labels",
            "node-labels.yaml",
            List.of("nodeLabels", "node-labels"),
            true,
            List.of(Right.toChange("list patch", Kind.NODE, "to label nodes")));

    /** The safety checks of {@link #NODE_LABELS}; without this role the step only warns. */
    public static final Role NODE_LABEL_CHECKS = new Role(
            "grey-node-label-checks",
            "node-label-checks.yaml",
            List.of("nodeLabels with safety checks"),
            true,
            List.of(
                    Right.to("list", Kind.POD, "to see which labels running pods select"),
                    Right.to("list", Kind.DEPLOYMENT, "to see which labels new pods need"),
                    Right.to("list", Kind.STATEFUL_SET, "to see which labels new pods need"),
                    Right.to("list", Kind.DAEMON_SET, "to see which nodes would lose a pod"),
                    Right.toChange("get create patch delete", Kind.LEASE, "to keep two runs from overlapping")));

    /** For reading the resource requests of workloads. */
    public static final Role CAPACITY_ADVICE = new Role(
            "grey-capacity-advice",
            "capacity-advice.yaml",
            List.of("capacityAdvice", "capacity"),
            false,
            List.of(
                    Right.to("list", Kind.DEPLOYMENT, "to see what apps request"),
                    Right.to("list", Kind.STATEFUL_SET, "to see what is requested of the nodes"),
                    Right.to("list", Kind.DAEMON_SET, "to see what is requested of the nodes"),
                    Right.to("list", Kind.HPA, "to see which apps are scaled by what they request")));

    /** For checking how apps are spread over racks. */
    public static final Role RACK_SPREAD = new Role(
            "grey-rack-spread",
            "rack-spread.yaml",
            List.of("rackSpread", "racks"),
            true,
            List.of(
                    Right.to("list", Kind.NODE, "to see which nodes share a rack"),
                    Right.to("list", Kind.POD, "to see which pods are on a rack"),
                    Right.to("list", Kind.DEPLOYMENT, "to see which app a pod is of"),
                    Right.to("list", Kind.REPLICA_SET, "to see which app a pod is of")));

    /** For taking individual pods out of service. */
    public static final Role ISOLATE_POD = new Role(
            "grey-isolate-pod",
            "isolate-pod.yaml",
            List.of("isolatePod", "isolate"),
            false,
            List.of(
                    Right.to("get", Kind.DEPLOYMENT, "to see which pods are of the app"),
                    Right.toChange("list patch", Kind.POD, "to take labels off the pod and to limit its time"),
                    Right.to("list", Kind.REPLICA_SET, "to see by which labels pods are found"),
                    Right.to("list", Kind.STATEFUL_SET, "to see by which labels pods are found"),
                    Right.to("list", Kind.DAEMON_SET, "to see by which labels pods are found"),
                    Right.to("list", Kind.SERVICE, "to see by which labels pods are found"),
                    Right.to("list", Kind.PDB, "to see whether the pod may go"),
                    Right.to("list", Kind.NETWORK_POLICY, "to see which labels should stay"),
                    Right.toChange("get create patch", Kind.CONFIG_MAP, "to note it in the history")));

    /** For moving apps between clusters. Free capacity depends on the pods of all namespaces. */
    public static final Role CLUSTER_FAILOVER = new Role(
            "grey-cluster-failover",
            "cluster-failover.yaml",
            List.of("clusterFailover", "failover"),
            true,
            List.of(
                    Right.toChange("get list patch", Kind.DEPLOYMENT, "to scale apps up there and down here"),
                    Right.toChange("get list patch", Kind.HPA, "to let autoscalers keep the pods that come"),
                    Right.to("list", Kind.SCALED_OBJECT, "to see whether KEDA scales an app"),
                    Right.to("list", Kind.NODE, "to see whether there is room"),
                    Right.to("list", Kind.POD, "to see whether there is room"),
                    Right.to("list", Kind.RESOURCE_QUOTA, "to see whether there is room"),
                    Right.to("list", Kind.PRIORITY_CLASS, "to see which apps matter most"),
                    Right.to("list", Kind.SERVICE, "to see whether an app can be reached there"),
                    Right.toChange("get create patch", Kind.CONFIG_MAP, "to note it in the history"),
                    Right.to("get", Kind.SECRET, "to see whether pods can start there"),
                    Right.to("get", Kind.PVC, "to see whether pods can start there"),
                    Right.to("get", Kind.SERVICE_ACCOUNT, "to see whether pods can start there")));

    /**
     * For the failover lock and additional checks, in addition to {@link #CLUSTER_FAILOVER}. Without this role, a
     * failover logs a warning.
     */
    public static final Role FAILOVER_CHECKS = new Role(
            "grey-failover-checks",
            "failover-checks.yaml",
            List.of("clusterFailover with its lock and all checks"),
            true,
            List.of(
                    Right.toChange("get create patch delete", Kind.LEASE, "to keep releases out while pods move"),
                    Right.to("list", Kind.STATEFUL_SET, "to name the workloads that stay behind"),
                    Right.to("list", Kind.DAEMON_SET, "to name the workloads that stay behind"),
                    Right.to("list", Kind.CRON_JOB, "to name the workloads that stay behind"),
                    Right.to("list", Kind.STORAGE_CLASS, "to see whether a claim can bind")));

    /** For executing commands in pods. */
    public static final Role POD_EXEC = new Role(
            "grey-pod-exec",
            "pod-exec.yaml",
            List.of("podExec", "exec"),
            false,
            List.of(
                    Right.to("get", Kind.DEPLOYMENT, "to see which pods are of the app"),
                    Right.to("list", Kind.POD, "to see which pods are of the app"),
                    Right.to("get create", Kind.POD, "exec", "to run the command"),
                    Right.toChange("get create patch", Kind.CONFIG_MAP, "to note it in the history")));

    /** Scaling without an HPA. */
    public static final Role AUTOSCALE = new Role(
            "grey-autoscale",
            "autoscale.yaml",
            List.of("autoscale"),
            false,
            List.of(
                    Right.to("get patch", Kind.DEPLOYMENT, "to scale the app"),
                    Right.to("list", Kind.POD, "to see which pods count"),
                    Right.to("list", Kind.POD_METRICS, "to see what pods use"),
                    Right.to("list", Kind.HPA, "to leave alone what somebody else scales"),
                    Right.to("list", Kind.SCALED_OBJECT, "to leave alone what KEDA scales"),
                    Right.toChange("get create patch delete", Kind.LEASE, "to be the only one who scales the app")));

    /** For reporting pod events to external systems. */
    public static final Role EVENTS = new Role(
            "grey-events",
            "events.yaml",
            List.of("events"),
            true,
            List.of(
                    Right.to("get list watch", Kind.POD, "to see pods come and go"),
                    Right.to("get", Kind.DEPLOYMENT, "to see which app a pod is of"),
                    Right.toChange("get create patch", Kind.CONFIG_MAP, "to note how far others were told"),
                    Right.toChange("get create patch delete", Kind.LEASE, "to be the only one who tells")));

    /** For building images from Dockerfiles in a dedicated namespace. */
    public static final Role IMAGE_BUILDS = new Role(
            "grey-image-builds",
            "image-builds.yaml",
            List.of("buildBaseImage"),
            false,
            List.of(
                    Right.to("get list watch create patch delete", Kind.JOB, "to build, and to clear up"),
                    Right.to("create", Kind.CONFIG_MAP, "to send the files of a build"),
                    Right.to("create", Kind.SECRET, "to send the registries' credentials"),
                    Right.to("list watch", Kind.POD, "to see how a build gets on"),
                    Right.to("get", Kind.POD, "log", "to show a build's log"),
                    Right.to("list", Kind.EVENT, "to say why a build does not begin"),
                    Right.to("list", Kind.RESOURCE_QUOTA, "to see whether there is room")));

    /** For the read-only commands. */
    public static final Role STATUS = new Role(
            "grey-status",
            "status.yaml",
            List.of("status", "history", "versions", "images"),
            false,
            List.of(
                    Right.to("get list", Kind.DEPLOYMENT, "to see which releases are under way"),
                    Right.to("get list", Kind.CONFIG_MAP, "to see who released what, and since when it waits"),
                    Right.to("list", Kind.POD, "to say why pods are not ready"),
                    Right.to("get", Kind.LEASE, "to see who drives them")));

    /** All roles, starting with the one that every user needs. Add new roles here. */
    public static final List<Role> ALL = List.of(
            RELEASE,
            CONFIG,
            TRAFFIC,
            TRAFFIC_POLICIES,
            GATEWAYS,
            PROXY_RULES,
            PROXIES,
            GATEWAY_PROBES,
            LOG_GATE,
            HPA_POLICY,
            PDB_GUARD,
            NODE_MAINTENANCE,
            NODE_LABELS,
            NODE_LABEL_CHECKS,
            CAPACITY_ADVICE,
            RACK_SPREAD,
            ISOLATE_POD,
            CLUSTER_FAILOVER,
            FAILOVER_CHECKS,
            POD_EXEC,
            AUTOSCALE,
            EVENTS,
            IMAGE_BUILDS,
            STATUS);

    public Role {
        steps = List.copyOf(steps);
        rights = List.copyOf(rights);
    }
}
