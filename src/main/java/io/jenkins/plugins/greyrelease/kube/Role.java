package io.jenkins.plugins.greyrelease.kube;

import java.util.List;
import java.util.stream.Stream;

/**
 * A set of RBAC permissions that some steps need. This class is the single source of these permissions.
 * {@code examples/rbac} defines each role as a ClusterRole of the same name. Tests compare the roles and the examples
 * with the API calls that the steps make.
 *
 * <p>The roles include kinds that only some clusters serve (KEDA, Istio, the Vertical Pod Autoscaler). An API server
 * returns 403 before it checks whether a kind exists. Without the permission, a client therefore cannot determine
 * whether the kind is installed.
 *
 * @param name the ClusterRole's name
 * @param file the file in {@code examples/rbac}
 * @param steps the Pipeline steps and {@code grey} commands that need the role
 * @param clusterWide whether the role is needed cluster-wide, for example for cluster-scoped kinds
 */
public record Role(
        String name, String file, List<String> steps, boolean clusterWide, List<RbacPermission> permissions) {

    /** The namespace in which freezes are stored. */
    public static final String FREEZE_NAMESPACE = "grey-freezes";

    /** The role for releases and rollbacks. */
    public static final Role RELEASE = new Role(
            "grey-release",
            "release.yaml",
            List.of("canaryBatch", "releaseGroup", "rollback", "dumpOnFailure"),
            false,
            List.of(
                    RbacPermission.toChange(
                            "get list watch create patch delete",
                            Kind.DEPLOYMENT,
                            "to create, scale and delete the canary"),
                    RbacPermission.toChange(
                            "get list watch patch delete",
                            Kind.REPLICA_SET,
                            "to transfer the canary's pods to the app's Deployment"),
                    RbacPermission.to("list watch", Kind.POD, "to count pods"),
                    RbacPermission.to("list watch", Kind.ENDPOINT_SLICE, "to find the pods that receive traffic"),
                    RbacPermission.to("get list watch", Kind.SERVICE, "to check that the canary receives traffic"),
                    RbacPermission.to("list", Kind.PDB, "to check that a PodDisruptionBudget covers the canary"),
                    RbacPermission.to(
                            "list", Kind.NETWORK_POLICY, "to check that NetworkPolicies allow traffic to the canary"),
                    RbacPermission.to(
                            "list", Kind.DESTINATION_RULE, "to check that Istio routes traffic to the canary"),
                    RbacPermission.to("list", Kind.RESOURCE_QUOTA, "to check the available quota"),
                    RbacPermission.to("get", Kind.PVC, "to check that two pods can share the app's volumes"),
                    RbacPermission.to("get", Kind.STATEFUL_SET, "to detect that an app is a StatefulSet"),
                    RbacPermission.to("get", Kind.DAEMON_SET, "to detect that an app is a DaemonSet"),
                    RbacPermission.to("get list watch patch", Kind.HPA, "to pause the autoscaler during the hand-over"),
                    RbacPermission.to("get list watch patch", Kind.SCALED_OBJECT, "to pause KEDA during the hand-over"),
                    RbacPermission.to("list", Kind.VPA, "to check whether a VerticalPodAutoscaler would restart pods"),
                    RbacPermission.toChange("get create patch", Kind.CONFIG_MAP, "to store the release record"),
                    RbacPermission.toChange(
                            "get create patch delete", Kind.LEASE, "to record the owner of the release")));

    /** The role for releasing StatefulSets. Needed in addition to {@link #RELEASE}. */
    public static final Role STATEFUL_SETS = new Role(
            "grey-statefulsets",
            "statefulsets.yaml",
            List.of("canaryBatch(app: 'statefulset/…')", "rollback(app: 'statefulset/…')"),
            false,
            List.of(
                    RbacPermission.toChange(
                            "get list watch create patch", Kind.STATEFUL_SET, "to hold and update the app"),
                    RbacPermission.to("get list watch", Kind.CONTROLLER_REVISION, "to find the versions of the app"),
                    RbacPermission.to("delete", Kind.POD, "to replace the pods of the app"),
                    RbacPermission.to("watch", Kind.PDB, "to stay within the disruption budget")));

    /** The role for releasing DaemonSets. Needed in addition to {@link #RELEASE} and {@link #DAEMON_SET_NODES}. */
    public static final Role DAEMON_SETS = new Role(
            "grey-daemonsets",
            "daemonsets.yaml",
            List.of("canaryBatch(app: 'daemonset/…')", "rollback(app: 'daemonset/…')"),
            false,
            List.of(
                    RbacPermission.toChange(
                            "get list watch create patch", Kind.DAEMON_SET, "to hold and update the app"),
                    RbacPermission.to("get list watch", Kind.CONTROLLER_REVISION, "to find the versions of the app"),
                    RbacPermission.to("delete", Kind.POD, "to replace the pods of the app")));

    /** The cluster-wide part of {@link #DAEMON_SETS}. */
    public static final Role DAEMON_SET_NODES = new Role(
            "grey-daemonset-nodes",
            "daemonset-nodes.yaml",
            DAEMON_SETS.steps(),
            true,
            List.of(RbacPermission.to("list watch", Kind.NODE, "to choose the nodes of each batch")));

    /** The role for releases that change configuration. Needed in addition to {@link #RELEASE}. */
    public static final Role CONFIG = new Role(
            "grey-config",
            "config.yaml",
            List.of("canaryBatch(config: …)", "blueGreen(config: …)"),
            false,
            List.of(RbacPermission.to(
                    "list delete", Kind.CONFIG_MAP, "to delete ConfigMaps that no version of the app uses")));

    /** The role for releases that apply a set of manifests. Needed in addition to {@link #RELEASE}. */
    public static final Role MANIFESTS = new Role(
            "grey-manifests",
            "manifests.yaml",
            List.of(
                    "canaryBatch(manifests: …)",
                    "canaryBatch(kustomize: …)",
                    "canaryBatch(helm: …)",
                    "canaryBatch(deploy: …)",
                    "canaryBatch(gitops: […])"),
            false,
            Stream.of(
                            Stream.of(RbacPermission.ofJournals()),
                            Stream.of(
                                            Kind.CONFIG_MAP,
                                            Kind.SERVICE,
                                            Kind.SERVICE_ACCOUNT,
                                            Kind.PVC,
                                            Kind.JOB,
                                            Kind.CRON_JOB,
                                            Kind.HPA,
                                            Kind.PDB,
                                            Kind.NETWORK_POLICY,
                                            Kind.INGRESS,
                                            Kind.HTTP_ROUTE,
                                            Kind.GRPC_ROUTE,
                                            Kind.VIRTUAL_SERVICE,
                                            Kind.DESTINATION_RULE,
                                            Kind.TRAEFIK_INGRESS_ROUTE,
                                            Kind.TRAEFIK_2_INGRESS_ROUTE,
                                            Kind.SCALED_OBJECT)
                                    .map(RbacPermission::toApply),
                            Stream.of(Kind.STATEFUL_SET, Kind.DAEMON_SET)
                                    .map(kind -> RbacPermission.to(
                                            "list", kind, "to find objects that belong to other apps")))
                    .flatMap(each -> each)
                    .toList());

    /** The role for installing an app whose namespace is missing. Needed in addition to {@link #MANIFESTS}. */
    public static final Role CREATE_NAMESPACES = new Role(
            "grey-create-namespaces",
            "create-namespaces.yaml",
            List.of("canaryBatch(install: true) in a missing namespace"),
            true,
            List.of(RbacPermission.to("create", Kind.NAMESPACE, "to create the namespace of a new app")));

    /** The role for releases that set route weights. Needed in addition to {@link #RELEASE}. */
    public static final Role TRAFFIC = new Role(
            "grey-traffic",
            "traffic.yaml",
            List.of("blueGreen", "canaryBatch(traffic: …)", "releaseGroup(traffic: …)"),
            false,
            List.of(
                    RbacPermission.to("create patch delete", Kind.SERVICE, "to create a Service for each version"),
                    RbacPermission.ofRoutes(Kind.HTTP_ROUTE),
                    RbacPermission.ofRoutes(Kind.GRPC_ROUTE),
                    RbacPermission.ofRoutes(Kind.VIRTUAL_SERVICE)));

    /**
     * The role for releasing apps that have policies attached to their Services or route rules. Needed in addition to
     * {@link #TRAFFIC}.
     */
    public static final Role TRAFFIC_POLICIES = new Role(
            "grey-traffic-policies",
            "traffic-policies.yaml",
            List.of("canaryBatch(traffic: …) with policies"),
            false,
            Stream.concat(
                            Stream.of(PolicyKind.values()).map(RbacPermission::ofPolicies),
                            Stream.of(Kind.INGRESS, Kind.TCP_ROUTE, Kind.TLS_ROUTE)
                                    .map(kind -> RbacPermission.to(
                                            "list", kind, "to report routes whose traffic cannot be split")))
                    .toList());

    /** The role for releases that split the traffic of an Ingress. Needed in addition to {@link #TRAFFIC}. */
    public static final Role TRAFFIC_INGRESS = new Role(
            "grey-traffic-ingress",
            "traffic-ingress.yaml",
            List.of("canaryBatch(traffic: [routes: ['Ingress/…']])"),
            false,
            List.of(RbacPermission.toChange(
                    "get list watch create patch delete", Kind.INGRESS, "to set the weights of the app's Ingresses")));

    /** The role for finding the controller of an Ingress that does not name it in a label. */
    public static final Role INGRESS_CLASSES = new Role(
            "grey-ingress-classes",
            "ingress-classes.yaml",
            List.of("canaryBatch(traffic: [routes: ['Ingress/…']]) without a label for the controller"),
            true,
            List.of(RbacPermission.to("get", Kind.INGRESS_CLASS, "to check that the Ingress controller is supported")));

    /**
     * The role for routes in another namespace. Needed in addition to {@link #TRAFFIC}, both in the route's namespace
     * and in the app's namespace.
     */
    public static final Role TRAFFIC_NAMESPACES = new Role(
            "grey-traffic-namespaces",
            "traffic-namespaces.yaml",
            List.of("canaryBatch(traffic: …) with routes in other namespaces"),
            false,
            Stream.concat(
                            Stream.of(
                                    RbacPermission.ofRoutes(Kind.HTTP_ROUTE),
                                    RbacPermission.ofRoutes(Kind.GRPC_ROUTE),
                                    RbacPermission.ofRoutes(Kind.VIRTUAL_SERVICE),
                                    RbacPermission.ofGrants(),
                                    RbacPermission.ofDestinationRulesElsewhere()),
                            Stream.of(PolicyKind.values())
                                    .filter(type -> type.target() != PolicyKind.Target.SERVICE)
                                    .map(RbacPermission::ofPolicies))
                    .toList());

    /** The role for releases that write proxy rules to a ConfigMap. Needed in addition to {@link #TRAFFIC}. */
    public static final Role PROXY_RULES = new Role(
            "grey-proxy-rules",
            "proxy-rules.yaml",
            List.of("canaryBatch(traffic: [routes: ['ConfigMap/…']])"),
            false,
            List.of(RbacPermission.ofRoutes(Kind.CONFIG_MAP)));

    /** The role for proxies that watch their rules and also watch the endpoints of Services. */
    public static final Role PROXIES = new Role(
            "grey-proxies",
            "proxies.yaml",
            List.of("traffic"),
            false,
            List.of(
                    RbacPermission.to("list watch", Kind.CONFIG_MAP, "to watch the proxy rules"),
                    RbacPermission.to("list watch", Kind.SERVICE, "to resolve the target port of a Service"),
                    RbacPermission.to("list watch", Kind.ENDPOINT_SLICE, "to find the pods that receive traffic")));

    /**
     * The role for reading the Gateways that routes are attached to. Those Gateways can be in any namespace. Needed in
     * addition to {@link #TRAFFIC}.
     */
    public static final Role GATEWAYS = new Role(
            "grey-gateways",
            "gateways.yaml",
            List.of("canaryBatch(traffic: [mirror: …])"),
            true,
            List.of(
                    RbacPermission.to("get", Kind.GATEWAY, "to find the Gateway that receives the app's traffic"),
                    RbacPermission.to("get", Kind.GATEWAY_CLASS, "to check which features the Gateway supports")));

    /** The role for probing whether gateway pods have applied a route. Needed in addition to {@link #TRAFFIC}. */
    public static final Role GATEWAY_PROBES = new Role(
            "grey-gateway-probes",
            "gateway-probes.yaml",
            List.of("canaryBatch(traffic: …) without waiting 10 seconds after each route change"),
            false,
            List.of(
                    RbacPermission.to("get", Kind.GATEWAY, "to find the listeners of the Gateway"),
                    RbacPermission.to("list", Kind.SERVICE, "to find the Service in front of the gateway's pods"),
                    RbacPermission.to("list", Kind.ENDPOINT_SLICE, "to find the gateway's pods"),
                    RbacPermission.to(
                            "get", Kind.POD, "proxy", "to check that the gateway's pods have applied a route")));

    /**
     * The role for reading the pod logs of the old and new versions during a release. Needed in addition to
     * {@link #RELEASE}.
     */
    public static final Role LOG_GATE = new Role(
            "grey-log-gate",
            "log-gate.yaml",
            List.of("logGate"),
            false,
            List.of(
                    RbacPermission.to("list", Kind.POD, "to find the pods of each version"),
                    RbacPermission.to("get", Kind.POD, "log", "to count matching lines in pod logs")));

    /** The role for creating, updating and checking autoscalers. */
    public static final Role HPA_POLICY = new Role(
            "grey-hpa-policy",
            "hpa-policy.yaml",
            List.of("hpaPolicy"),
            false,
            List.of(
                    RbacPermission.to("get", Kind.DEPLOYMENT, "to read the Deployment to be scaled"),
                    RbacPermission.to("list", Kind.POD, "to read the resource requests of pods"),
                    RbacPermission.toChange("list create patch", Kind.HPA, "to create or update the autoscaler"),
                    RbacPermission.to("list", Kind.SCALED_OBJECT, "to check whether KEDA scales the app"),
                    RbacPermission.to("list", Kind.VPA, "to check for a conflicting VerticalPodAutoscaler"),
                    RbacPermission.to(
                            "list",
                            Kind.RESOURCE_QUOTA,
                            "to check that the quota allows the maximum number of replicas")));

    /** The role for checking PodDisruptionBudgets and creating those that are missing. */
    public static final Role PDB_GUARD = new Role(
            "grey-pdb-guard",
            "pdb-guard.yaml",
            List.of("pdbGuard"),
            false,
            List.of(
                    RbacPermission.to(
                            "get list", Kind.DEPLOYMENT, "to find the workloads that need a PodDisruptionBudget"),
                    RbacPermission.to(
                            "list", Kind.STATEFUL_SET, "to find the workloads that need a PodDisruptionBudget"),
                    RbacPermission.to("list", Kind.POD, "to find the pods that a PodDisruptionBudget covers"),
                    RbacPermission.to("list", Kind.HPA, "to read the minimum number of replicas"),
                    RbacPermission.to("list", Kind.SCALED_OBJECT, "to read the minimum number of replicas"),
                    RbacPermission.toChange(
                            "list create patch delete",
                            Kind.PDB,
                            "to check PodDisruptionBudgets and create missing ones")));

    /** The role for draining nodes. It is cluster-wide, because a node runs pods from all namespaces. */
    public static final Role NODE_MAINTENANCE = new Role(
            "grey-node-maintenance",
            "node-maintenance.yaml",
            List.of("nodeMaintenance"),
            true,
            List.of(
                    RbacPermission.toChange("get list watch patch", Kind.NODE, "to cordon nodes"),
                    RbacPermission.to("list watch", Kind.POD, "to find the pods on a node"),
                    RbacPermission.to(
                            "create", Kind.POD, "eviction", "to drain a node without violating a PodDisruptionBudget"),
                    RbacPermission.to(
                            "list watch", Kind.PDB, "to determine which pods can be evicted at the same time"),
                    RbacPermission.toChange(
                            "get list watch patch",
                            Kind.DEPLOYMENT,
                            "to scale up an app before its only pod is evicted"),
                    RbacPermission.to("list watch", Kind.REPLICA_SET, "to find the app that a pod belongs to"),
                    RbacPermission.to("list watch", Kind.STATEFUL_SET, "to find the app that a pod belongs to"),
                    RbacPermission.to("list", Kind.SERVICE, "to find the pods of an app that receive traffic"),
                    RbacPermission.to("list", Kind.ENDPOINT_SLICE, "to find the pods of an app that receive traffic"),
                    RbacPermission.toChange("get create patch delete", Kind.LEASE, "to prevent concurrent drains")));

    /**
     * The role for draining nodes while StatefulSets are released, in addition to {@link #NODE_MAINTENANCE}. Without
     * this role, the step logs a warning, or waits for the release of a StatefulSet to end.
     */
    public static final Role NODE_MAINTENANCE_RELEASES = new Role(
            "grey-node-maintenance-releases",
            "node-maintenance-releases.yaml",
            List.of("nodeMaintenance during releases of StatefulSets"),
            true,
            List.of(RbacPermission.toChange("patch", Kind.STATEFUL_SET, "to reserve a pod before evicting it")));

    /** The role for moving pods off overloaded nodes. */
    public static final Role REBALANCE = new Role(
            "grey-rebalance",
            "rebalance.yaml",
            List.of("rebalance"),
            true,
            List.of(
                    RbacPermission.toChange("get list patch", Kind.NODE, "to taint overloaded nodes"),
                    RbacPermission.to("list", Kind.NODE_METRICS, "to find the overloaded nodes"),
                    RbacPermission.to("list", Kind.POD_METRICS, "to choose the pods to move"),
                    RbacPermission.to("list", Kind.POD, "to find the pods on a node"),
                    RbacPermission.to(
                            "create", Kind.POD, "eviction", "to move a pod without violating a PodDisruptionBudget"),
                    RbacPermission.to("list", Kind.PDB, "to skip the pods that cannot be evicted"),
                    RbacPermission.toChange("get list patch", Kind.DEPLOYMENT, "to reserve a pod before evicting it"),
                    RbacPermission.to("list", Kind.REPLICA_SET, "to find the app that a pod belongs to"),
                    RbacPermission.to("list", Kind.SERVICE, "to check that a replacement receives traffic"),
                    RbacPermission.to("list", Kind.ENDPOINT_SLICE, "to check that a replacement receives traffic"),
                    RbacPermission.toChange("get create patch", Kind.CONFIG_MAP, "to record the moves"),
                    RbacPermission.toChange("get create patch delete", Kind.LEASE, "to prevent concurrent runs")));

    /** The role for labelling nodes. */
    public static final Role NODE_LABELS = new Role(
            "grey-node-labels",
            "node-labels.yaml",
            List.of("nodeLabels", "node-labels"),
            true,
            List.of(RbacPermission.toChange("list patch", Kind.NODE, "to label nodes")));

    /**
     * The role for the safety checks before labelling nodes, in addition to {@link #NODE_LABELS}. Without this role,
     * the step logs a warning instead of running the checks.
     */
    public static final Role NODE_LABEL_CHECKS = new Role(
            "grey-node-label-checks",
            "node-label-checks.yaml",
            List.of("nodeLabels with safety checks"),
            true,
            List.of(
                    RbacPermission.to("list", Kind.POD, "to find the node labels that running pods depend on"),
                    RbacPermission.to("list", Kind.DEPLOYMENT, "to find the node labels that new pods require"),
                    RbacPermission.to("list", Kind.STATEFUL_SET, "to find the node labels that new pods require"),
                    RbacPermission.to("list", Kind.DAEMON_SET, "to find the nodes that would lose a DaemonSet pod"),
                    RbacPermission.toChange("get create patch delete", Kind.LEASE, "to prevent concurrent runs")));

    /** The role for reading the resource requests of workloads. */
    public static final Role CAPACITY_ADVICE = new Role(
            "grey-capacity-advice",
            "capacity-advice.yaml",
            List.of("capacityAdvice", "capacity"),
            false,
            List.of(
                    RbacPermission.to("list", Kind.DEPLOYMENT, "to read the resource requests of apps"),
                    RbacPermission.to(
                            "list", Kind.STATEFUL_SET, "to calculate the total resource requests on the nodes"),
                    RbacPermission.to("list", Kind.DAEMON_SET, "to calculate the total resource requests on the nodes"),
                    RbacPermission.to(
                            "list", Kind.HPA, "to find apps whose autoscaling depends on their resource requests")));

    /** The role for checking how apps are spread over racks. */
    public static final Role RACK_SPREAD = new Role(
            "grey-rack-spread",
            "rack-spread.yaml",
            List.of("rackSpread", "racks"),
            true,
            List.of(
                    RbacPermission.to("list", Kind.NODE, "to find the nodes that share a rack"),
                    RbacPermission.to("list", Kind.POD, "to find the pods in each rack"),
                    RbacPermission.to("list", Kind.DEPLOYMENT, "to find the app that a pod belongs to"),
                    RbacPermission.to("list", Kind.REPLICA_SET, "to find the app that a pod belongs to")));

    /** The role for taking individual pods out of service. */
    public static final Role ISOLATE_POD = new Role(
            "grey-isolate-pod",
            "isolate-pod.yaml",
            List.of("isolatePod", "isolate"),
            false,
            List.of(
                    RbacPermission.to("get", Kind.DEPLOYMENT, "to find the pods of the app"),
                    RbacPermission.toChange(
                            "list patch", Kind.POD, "to remove labels from the pod and limit its lifetime"),
                    RbacPermission.to("list", Kind.REPLICA_SET, "to find the labels by which the pod is selected"),
                    RbacPermission.to("list", Kind.STATEFUL_SET, "to find the labels by which the pod is selected"),
                    RbacPermission.to("list", Kind.DAEMON_SET, "to find the labels by which the pod is selected"),
                    RbacPermission.to("list", Kind.SERVICE, "to find the labels by which the pod is selected"),
                    RbacPermission.to("list", Kind.PDB, "to check that PodDisruptionBudgets allow isolating the pod"),
                    RbacPermission.to(
                            "list", Kind.NETWORK_POLICY, "to find the labels that the isolated pod must keep"),
                    RbacPermission.toChange(
                            "get create patch", Kind.CONFIG_MAP, "to record the isolation in the app's history")));

    /**
     * The role for moving apps between clusters. It is cluster-wide, because the free capacity depends on the pods of
     * all namespaces.
     */
    public static final Role CLUSTER_FAILOVER = new Role(
            "grey-cluster-failover",
            "cluster-failover.yaml",
            List.of("clusterFailover", "failover"),
            true,
            List.of(
                    RbacPermission.toChange(
                            "get list patch",
                            Kind.DEPLOYMENT,
                            "to scale apps up in the target clusters and down in the source cluster"),
                    RbacPermission.toChange(
                            "get list patch", Kind.HPA, "to prevent autoscalers from removing the added pods"),
                    RbacPermission.to("list", Kind.SCALED_OBJECT, "to check whether KEDA scales an app"),
                    RbacPermission.to("list", Kind.NODE, "to check the available capacity"),
                    RbacPermission.to("list", Kind.POD, "to check the available capacity"),
                    RbacPermission.to("list", Kind.RESOURCE_QUOTA, "to check the available quota"),
                    RbacPermission.to("list", Kind.PRIORITY_CLASS, "to order apps by priority"),
                    RbacPermission.to("list", Kind.SERVICE, "to check that an app is reachable in the target cluster"),
                    RbacPermission.toChange(
                            "get create patch", Kind.CONFIG_MAP, "to record the failover in the history"),
                    RbacPermission.to("get", Kind.SECRET, "to check that pods can start in the target cluster"),
                    RbacPermission.to("get", Kind.PVC, "to check that pods can start in the target cluster"),
                    RbacPermission.to(
                            "get", Kind.SERVICE_ACCOUNT, "to check that pods can start in the target cluster")));

    /**
     * The role that lets a failover take its lock and run additional checks. It supplements {@link #CLUSTER_FAILOVER}.
     * Without this role, a failover logs a warning.
     */
    public static final Role FAILOVER_CHECKS = new Role(
            "grey-failover-checks",
            "failover-checks.yaml",
            List.of("clusterFailover with its lock and all checks"),
            true,
            List.of(
                    RbacPermission.toChange(
                            "get create patch delete", Kind.LEASE, "to block releases during the failover"),
                    RbacPermission.to("list", Kind.STATEFUL_SET, "to list the workloads that a failover does not move"),
                    RbacPermission.to("list", Kind.DAEMON_SET, "to list the workloads that a failover does not move"),
                    RbacPermission.to("list", Kind.CRON_JOB, "to list the workloads that a failover does not move"),
                    RbacPermission.to(
                            "list", Kind.STORAGE_CLASS, "to check that a PersistentVolumeClaim can be bound")));

    /** The role for executing commands in pods. */
    public static final Role POD_EXEC = new Role(
            "grey-pod-exec",
            "pod-exec.yaml",
            List.of("podExec", "exec", "dumps"),
            false,
            List.of(
                    RbacPermission.to("get", Kind.DEPLOYMENT, "to find the pods of the app"),
                    RbacPermission.to("list", Kind.POD, "to find the pods of the app"),
                    RbacPermission.to("get create", Kind.POD, "exec", "to run the command"),
                    RbacPermission.toChange(
                            "get create patch", Kind.CONFIG_MAP, "to record the command in the history")));

    /** The role for test environments. It is needed cluster-wide, because a new namespace has no RoleBindings. */
    public static final Role TEST_ENVIRONMENTS = new Role(
            "grey-test-environments",
            "test-environments.yaml",
            List.of("testEnvironment", "env list", "env delete"),
            true,
            Stream.of(
                            Stream.of(
                                    RbacPermission.toChange(
                                            "get list create patch delete",
                                            Kind.NAMESPACE,
                                            "to manage test environments"),
                                    RbacPermission.toChange(
                                            "list create patch", Kind.RESOURCE_QUOTA, "to limit a test environment"),
                                    RbacPermission.toChange(
                                            "list create patch", Kind.LIMIT_RANGE, "to give pods default requests"),
                                    RbacPermission.to(
                                            "list", Kind.DAEMON_SET, "to find the callers of a changed service"),
                                    RbacPermission.to("list", Kind.POD, "to report why pods are not ready"),
                                    RbacPermission.toChange(
                                            "get list create patch delete",
                                            Kind.CONFIG_MAP,
                                            "to copy configuration and record the environment in the history")),
                            Stream.of(
                                            Kind.NETWORK_POLICY,
                                            Kind.SECRET,
                                            Kind.SERVICE_ACCOUNT,
                                            Kind.PVC,
                                            Kind.SERVICE,
                                            Kind.STATEFUL_SET,
                                            Kind.DEPLOYMENT,
                                            Kind.JOB)
                                    .map(kind -> RbacPermission.toChange(
                                            "list create patch delete",
                                            kind,
                                            "to write the objects of a test environment")))
                    .flatMap(each -> each)
                    .toList());

    /** The role for scaling apps with {@code grey autoscale} instead of a HorizontalPodAutoscaler. */
    public static final Role AUTOSCALE = new Role(
            "grey-autoscale",
            "autoscale.yaml",
            List.of("autoscale"),
            false,
            List.of(
                    RbacPermission.to("get patch", Kind.DEPLOYMENT, "to scale the app"),
                    RbacPermission.to("list", Kind.POD, "to find the pods to measure"),
                    RbacPermission.to("list", Kind.POD_METRICS, "to read the resource usage of pods"),
                    RbacPermission.to("list", Kind.HPA, "to skip apps that a HorizontalPodAutoscaler scales"),
                    RbacPermission.to("list", Kind.SCALED_OBJECT, "to skip apps that KEDA scales"),
                    RbacPermission.toChange(
                            "get create patch delete", Kind.LEASE, "to ensure that only one process scales the app")));

    /** The role that lets {@code grey events} report pod events to external systems. */
    public static final Role EVENTS = new Role(
            "grey-events",
            "events.yaml",
            List.of("events"),
            true,
            List.of(
                    RbacPermission.to("get list watch", Kind.POD, "to watch pods being created and deleted"),
                    RbacPermission.to("get", Kind.DEPLOYMENT, "to find the app that a pod belongs to"),
                    RbacPermission.toChange(
                            "get create patch", Kind.CONFIG_MAP, "to record which events have been sent"),
                    RbacPermission.toChange(
                            "get create patch delete", Kind.LEASE, "to ensure that only one process sends events")));

    /** The role for building images from Dockerfiles in a dedicated namespace. */
    public static final Role IMAGE_BUILDS = new Role(
            "grey-image-builds",
            "image-builds.yaml",
            List.of("buildBaseImage"),
            false,
            List.of(
                    RbacPermission.to("get list watch create patch delete", Kind.JOB, "to run and delete build Jobs"),
                    RbacPermission.to("create", Kind.CONFIG_MAP, "to upload the build context"),
                    RbacPermission.to("create", Kind.SECRET, "to pass the registry credentials to the build"),
                    RbacPermission.to("list watch", Kind.POD, "to watch the progress of a build"),
                    RbacPermission.to("get", Kind.POD, "log", "to show a build's log"),
                    RbacPermission.to("list", Kind.EVENT, "to report why a build does not start"),
                    RbacPermission.to("list", Kind.RESOURCE_QUOTA, "to check the available quota")));

    /** The role for obeying freezes, in their namespace. Without this role, a release logs a warning and continues. */
    public static final Role FREEZES = new Role(
            "grey-freezes",
            "freezes.yaml",
            List.of("freeze list"),
            false,
            List.of(RbacPermission.to("list", Kind.CONFIG_MAP, "to read the freezes")));

    /** The role for setting and lifting freezes, in their namespace. Needed in addition to {@link #FREEZES}. */
    public static final Role SET_FREEZES = new Role(
            "grey-set-freezes",
            "set-freezes.yaml",
            List.of("freeze set", "freeze lift"),
            false,
            List.of(RbacPermission.toChange("freeze create patch", Kind.CONFIG_MAP, "to set and lift freezes")));

    /** The role for overriding freezes, in their namespace. Needed in addition to {@link #FREEZES}. */
    public static final Role OVERRIDE_FREEZES = new Role(
            "grey-override-freezes",
            "override-freezes.yaml",
            List.of("freezeOverride", "freeze override"),
            false,
            List.of(RbacPermission.toChange("override create patch", Kind.CONFIG_MAP, "to override a freeze")));

    /** The role for the read-only commands. */
    public static final Role STATUS = new Role(
            "grey-status",
            "status.yaml",
            List.of("status", "history", "versions", "images"),
            false,
            List.of(
                    RbacPermission.to("get list", Kind.DEPLOYMENT, "to find the releases in progress"),
                    RbacPermission.to(
                            "get list",
                            Kind.CONFIG_MAP,
                            "to read the release history and how long a release has been waiting"),
                    RbacPermission.to("list", Kind.POD, "to report why pods are not ready"),
                    RbacPermission.to("get", Kind.LEASE, "to read the owner of each release")));

    /** Lets the read-only commands see StatefulSets and DaemonSets. Needed in addition to {@link #STATUS}. */
    public static final Role READ_WORKLOADS = new Role(
            "grey-read-workloads",
            "read-workloads.yaml",
            List.of("status, history and versions of StatefulSets and DaemonSets"),
            false,
            List.of(
                    RbacPermission.to("get list", Kind.STATEFUL_SET, "to find the releases of StatefulSets"),
                    RbacPermission.to("get list", Kind.DAEMON_SET, "to find the releases of DaemonSets"),
                    RbacPermission.to("list", Kind.CONTROLLER_REVISION, "to distinguish new pods from old pods")));

    /** All roles. The first is the role that every user needs. Add new roles here. */
    public static final List<Role> ALL = List.of(
            RELEASE,
            STATEFUL_SETS,
            DAEMON_SETS,
            DAEMON_SET_NODES,
            CONFIG,
            MANIFESTS,
            CREATE_NAMESPACES,
            TRAFFIC,
            TRAFFIC_POLICIES,
            TRAFFIC_INGRESS,
            INGRESS_CLASSES,
            TRAFFIC_NAMESPACES,
            GATEWAYS,
            PROXY_RULES,
            PROXIES,
            GATEWAY_PROBES,
            LOG_GATE,
            HPA_POLICY,
            PDB_GUARD,
            NODE_MAINTENANCE,
            NODE_MAINTENANCE_RELEASES,
            REBALANCE,
            NODE_LABELS,
            NODE_LABEL_CHECKS,
            CAPACITY_ADVICE,
            RACK_SPREAD,
            ISOLATE_POD,
            CLUSTER_FAILOVER,
            FAILOVER_CHECKS,
            POD_EXEC,
            TEST_ENVIRONMENTS,
            AUTOSCALE,
            EVENTS,
            IMAGE_BUILDS,
            FREEZES,
            SET_FREEZES,
            OVERRIDE_FREEZES,
            STATUS,
            READ_WORKLOADS);

    public Role {
        steps = List.copyOf(steps);
        permissions = List.copyOf(permissions);
    }

    /** Returns where the role is needed for apps in these namespaces. An empty string means all namespaces. */
    public List<String> neededIn(List<String> namespaces) {
        if (List.of(FREEZES, SET_FREEZES, OVERRIDE_FREEZES).contains(this)) {
            return List.of(FREEZE_NAMESPACE);
        }
        return namespaces.isEmpty() || clusterWide ? List.of("") : namespaces;
    }
}
