package io.jenkins.plugins.greyrelease.kube;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectRulesReview;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A Kubernetes resource kind, with its model class and API path.
 *
 * @param type the fabric8 model class; {@link GenericKubernetesResource} for custom resources
 * @param group the API group, empty for the core group
 * @param version the API version, such as {@code v1}
 * @param kind such as {@code Deployment}
 * @param plural the path segment, such as {@code deployments}
 */
public record Kind<T extends HasMetadata>(
        Class<T> type, String group, String version, String kind, String plural, boolean namespaced) {

    public static final Kind<Deployment> DEPLOYMENT = namespaced(Deployment.class, "apps", "v1", "deployments");
    public static final Kind<ReplicaSet> REPLICA_SET = namespaced(ReplicaSet.class, "apps", "v1", "replicasets");
    public static final Kind<StatefulSet> STATEFUL_SET = namespaced(StatefulSet.class, "apps", "v1", "statefulsets");
    public static final Kind<DaemonSet> DAEMON_SET = namespaced(DaemonSet.class, "apps", "v1", "daemonsets");
    public static final Kind<ControllerRevision> CONTROLLER_REVISION =
            new Kind<>(ControllerRevision.class, "apps", "v1", "ControllerRevision", "controllerrevisions", true);
    public static final Kind<Pod> POD = namespaced(Pod.class, "", "v1", "pods");
    public static final Kind<Job> JOB = namespaced(Job.class, "batch", "v1", "jobs");
    public static final Kind<CronJob> CRON_JOB = namespaced(CronJob.class, "batch", "v1", "cronjobs");
    public static final Kind<StorageClass> STORAGE_CLASS =
            clusterWide(StorageClass.class, "storage.k8s.io", "v1", "storageclasses");
    public static final Kind<Event> EVENT = namespaced(Event.class, "", "v1", "events");
    public static final Kind<Secret> SECRET = namespaced(Secret.class, "", "v1", "secrets");
    public static final Kind<PersistentVolumeClaim> PVC =
            namespaced(PersistentVolumeClaim.class, "", "v1", "persistentvolumeclaims");
    public static final Kind<ServiceAccount> SERVICE_ACCOUNT =
            namespaced(ServiceAccount.class, "", "v1", "serviceaccounts");
    public static final Kind<PriorityClass> PRIORITY_CLASS =
            clusterWide(PriorityClass.class, "scheduling.k8s.io", "v1", "priorityclasses");
    public static final Kind<Node> NODE = clusterWide(Node.class, "", "v1", "nodes");
    public static final Kind<GenericKubernetesResource> NAMESPACE =
            new Kind<>(GenericKubernetesResource.class, "", "v1", "Namespace", "namespaces", false);
    public static final Kind<Service> SERVICE = namespaced(Service.class, "", "v1", "services");
    public static final Kind<ConfigMap> CONFIG_MAP = namespaced(ConfigMap.class, "", "v1", "configmaps");
    public static final Kind<ResourceQuota> RESOURCE_QUOTA =
            namespaced(ResourceQuota.class, "", "v1", "resourcequotas");
    public static final Kind<LimitRange> LIMIT_RANGE = namespaced(LimitRange.class, "", "v1", "limitranges");
    public static final Kind<EndpointSlice> ENDPOINT_SLICE =
            namespaced(EndpointSlice.class, "discovery.k8s.io", "v1", "endpointslices");
    public static final Kind<HorizontalPodAutoscaler> HPA =
            namespaced(HorizontalPodAutoscaler.class, "autoscaling", "v2", "horizontalpodautoscalers");
    public static final Kind<PodDisruptionBudget> PDB =
            namespaced(PodDisruptionBudget.class, "policy", "v1", "poddisruptionbudgets");
    public static final Kind<NetworkPolicy> NETWORK_POLICY =
            namespaced(NetworkPolicy.class, "networking.k8s.io", "v1", "networkpolicies");
    public static final Kind<Lease> LEASE = namespaced(Lease.class, "coordination.k8s.io", "v1", "leases");
    public static final Kind<SelfSubjectAccessReview> SELF_SUBJECT_ACCESS_REVIEW =
            clusterWide(SelfSubjectAccessReview.class, "authorization.k8s.io", "v1", "selfsubjectaccessreviews");
    /** Pod resource usage. Served only if a metrics server is installed. */
    public static final Kind<GenericKubernetesResource> POD_METRICS =
            custom("metrics.k8s.io", "v1beta1", "PodMetrics", "pods");

    /** Node resource usage. Served only if a metrics server is installed. */
    public static final Kind<GenericKubernetesResource> NODE_METRICS =
            new Kind<>(GenericKubernetesResource.class, "metrics.k8s.io", "v1beta1", "NodeMetrics", "nodes", false);

    public static final Kind<SelfSubjectRulesReview> SELF_SUBJECT_RULES_REVIEW =
            clusterWide(SelfSubjectRulesReview.class, "authorization.k8s.io", "v1", "selfsubjectrulesreviews");
    /** The kind through which a client finds out its own user name. It exists in Kubernetes 1.28 and later. */
    public static final Kind<SelfSubjectReview> SELF_SUBJECT_REVIEW =
            clusterWide(SelfSubjectReview.class, "authentication.k8s.io", "v1", "selfsubjectreviews");
    /** KEDA's autoscaler. Served only if KEDA is installed. */
    public static final Kind<GenericKubernetesResource> SCALED_OBJECT =
            custom("keda.sh", "v1alpha1", "ScaledObject", "scaledobjects");
    /** Gateway API routes. Served only if the Gateway API is installed. */
    public static final Kind<GenericKubernetesResource> HTTP_ROUTE = route("HTTPRoute", "httproutes");

    public static final Kind<GenericKubernetesResource> GRPC_ROUTE = route("GRPCRoute", "grpcroutes");

    public static final Kind<GenericKubernetesResource> INGRESS =
            custom("networking.k8s.io", "v1", "Ingress", "ingresses");
    public static final Kind<GenericKubernetesResource> INGRESS_CLASS = new Kind<>(
            GenericKubernetesResource.class, "networking.k8s.io", "v1", "IngressClass", "ingressclasses", false);

    /** A release cannot split the traffic of TCPRoutes and TLSRoutes. It lists them only to explain a rejection. */
    public static final Kind<GenericKubernetesResource> TCP_ROUTE =
            custom("gateway.networking.k8s.io", "v1alpha2", "TCPRoute", "tcproutes");

    public static final Kind<GenericKubernetesResource> TLS_ROUTE = route("TLSRoute", "tlsroutes");

    /**
     * Allows routes to point to the Services of another namespace. Every release of the Gateway API that has v1 routes
     * serves this version.
     */
    public static final Kind<GenericKubernetesResource> REFERENCE_GRANT =
            custom("gateway.networking.k8s.io", "v1beta1", "ReferenceGrant", "referencegrants");

    /** The Gateway API's Gateway, which receives the traffic for routes, and its GatewayClass. */
    public static final Kind<GenericKubernetesResource> GATEWAY = route("Gateway", "gateways");

    public static final Kind<GenericKubernetesResource> GATEWAY_CLASS = new Kind<>(
            GenericKubernetesResource.class,
            "gateway.networking.k8s.io",
            "v1",
            "GatewayClass",
            "gatewayclasses",
            false);

    /** Istio routes, in the API version that Istio 1.22 and later serve. Served only if Istio is installed. */
    public static final Kind<GenericKubernetesResource> VIRTUAL_SERVICE =
            custom("networking.istio.io", "v1", "VirtualService", "virtualservices");

    /** Traefik's HTTP routes. A release applies them with an app's manifests, but does not split their traffic. */
    public static final Kind<GenericKubernetesResource> TRAEFIK_INGRESS_ROUTE =
            custom("traefik.io", "v1alpha1", "IngressRoute", "ingressroutes");

    /** The same kind in the API group of Traefik 2. */
    public static final Kind<GenericKubernetesResource> TRAEFIK_2_INGRESS_ROUTE =
            custom("traefik.containo.us", "v1alpha1", "IngressRoute", "ingressroutes");

    private static <T extends HasMetadata> Kind<T> namespaced(
            Class<T> type, String group, String version, String plural) {
        return new Kind<>(type, group, version, type.getSimpleName(), plural, true);
    }

    private static <T extends HasMetadata> Kind<T> clusterWide(
            Class<T> type, String group, String version, String plural) {
        return new Kind<>(type, group, version, type.getSimpleName(), plural, false);
    }

    static Kind<GenericKubernetesResource> custom(String group, String version, String kind, String plural) {
        return new Kind<>(GenericKubernetesResource.class, group, version, kind, plural, true);
    }

    private static Kind<GenericKubernetesResource> route(String kind, String plural) {
        return custom("gateway.networking.k8s.io", "v1", kind, plural);
    }

    /** Served only if the Vertical Pod Autoscaler is installed. */
    public static final Kind<GenericKubernetesResource> VPA =
            custom("autoscaling.k8s.io", "v1", "VerticalPodAutoscaler", "verticalpodautoscalers");
    /** Defines Istio's subsets. Served only if Istio is installed. */
    public static final Kind<GenericKubernetesResource> DESTINATION_RULE =
            custom("networking.istio.io", "v1", "DestinationRule", "destinationrules");
    /** All API versions of {@link #DESTINATION_RULE}, newest first. Part of the public API. */
    public static final List<Kind<GenericKubernetesResource>> DESTINATION_RULES = Stream.of("v1", "v1beta1", "v1alpha3")
            .map(version -> custom("networking.istio.io", version, "DestinationRule", "destinationrules"))
            .toList();

    /** The groups that are compiled into every API server. */
    private static final Set<String> BUILT_IN = Set.of(
            "",
            "apps",
            "authentication.k8s.io",
            "authorization.k8s.io",
            "autoscaling",
            "batch",
            "coordination.k8s.io",
            "discovery.k8s.io",
            "networking.k8s.io",
            "policy",
            "scheduling.k8s.io",
            "storage.k8s.io");

    /**
     * Returns whether every API server serves this kind. For such a kind, a 404 means either that the object does not
     * exist or that a proxy sent the response. For other kinds, a 404 can also mean that the kind is not installed.
     */
    public boolean everywhere() {
        return everywhere(group, plural);
    }

    /** Like {@link #everywhere()}, for a kind given by its group and plural name. */
    public static boolean everywhere(String group, String plural) {
        return BUILT_IN.contains(group) && !plural.equals(SELF_SUBJECT_REVIEW.plural);
    }

    /** Returns this kind without its specific model type, for code that handles objects of any kind. */
    @SuppressWarnings("unchecked")
    public Kind<HasMetadata> untyped() {
        return (Kind<HasMetadata>) this;
    }

    /** Returns {@code group/version}, or only the version for the core group. */
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** Formats an object reference for errors and logs, such as {@code deployment/cart}. */
    public String named(String name) {
        return kind.toLowerCase(java.util.Locale.ROOT) + "/" + name;
    }

    /** Compares only the fields that identify a kind, because kinds are used as cache keys. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof Kind<?> kind
                        && plural.equals(kind.plural)
                        && group.equals(kind.group)
                        && version.equals(kind.version);
    }

    @Override
    public int hashCode() {
        return 31 * plural.hashCode() + group.hashCode();
    }

    @Override
    public String toString() {
        return plural;
    }
}
