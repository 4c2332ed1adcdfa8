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
 * A kind of Kubernetes object: its model class and where the API serves it.
 *
 * @param type the fabric8 model class; {@link GenericKubernetesResource} for custom resources
 * @param group API group, empty for the core group
 * @param version API version, such as {@code v1}
 * @param kind such as {@code Deployment}
 * @param plural path segment, such as {@code deployments}
 * @param namespaced whether objects live in a namespace
 */
public record Kind<T extends HasMetadata>(
        Class<T> type, String group, String version, String kind, String plural, boolean namespaced) {

    public static final Kind<Deployment> DEPLOYMENT = namespaced(Deployment.class, "apps", "v1", "deployments");
    public static final Kind<ReplicaSet> REPLICA_SET = namespaced(ReplicaSet.class, "apps", "v1", "replicasets");
    public static final Kind<StatefulSet> STATEFUL_SET = namespaced(StatefulSet.class, "apps", "v1", "statefulsets");
    public static final Kind<DaemonSet> DAEMON_SET = namespaced(DaemonSet.class, "apps", "v1", "daemonsets");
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
    /** What pods use; served only where a metrics server is installed. */
    public static final Kind<GenericKubernetesResource> POD_METRICS =
            custom("metrics.k8s.io", "v1beta1", "PodMetrics", "pods");

    public static final Kind<SelfSubjectRulesReview> SELF_SUBJECT_RULES_REVIEW =
            clusterWide(SelfSubjectRulesReview.class, "authorization.k8s.io", "v1", "selfsubjectrulesreviews");
    /** Who we are; not served before Kubernetes 1.28. */
    public static final Kind<SelfSubjectReview> SELF_SUBJECT_REVIEW =
            clusterWide(SelfSubjectReview.class, "authentication.k8s.io", "v1", "selfsubjectreviews");
    /** KEDA's autoscaler; served only where KEDA is installed. */
    public static final Kind<GenericKubernetesResource> SCALED_OBJECT =
            custom("keda.sh", "v1alpha1", "ScaledObject", "scaledobjects");
    /** Routes of the Gateway API; served only where that is installed. */
    public static final Kind<GenericKubernetesResource> HTTP_ROUTE = route("HTTPRoute", "httproutes");

    public static final Kind<GenericKubernetesResource> GRPC_ROUTE = route("GRPCRoute", "grpcroutes");

    /** Kinds that can lead to a Service and that a release cannot divide. Preflight names them in a rejection. */
    public static final Kind<GenericKubernetesResource> INGRESS =
            custom("networking.k8s.io", "v1", "Ingress", "ingresses");

    public static final Kind<GenericKubernetesResource> TCP_ROUTE =
            custom("gateway.networking.k8s.io", "v1alpha2", "TCPRoute", "tcproutes");
    public static final Kind<GenericKubernetesResource> TLS_ROUTE = route("TLSRoute", "tlsroutes");

    /** What receives the requests for routes, and what it is an implementation of. */
    public static final Kind<GenericKubernetesResource> GATEWAY = route("Gateway", "gateways");

    public static final Kind<GenericKubernetesResource> GATEWAY_CLASS = new Kind<>(
            GenericKubernetesResource.class,
            "gateway.networking.k8s.io",
            "v1",
            "GatewayClass",
            "gatewayclasses",
            false);

    /** Routes of Istio, as versions from 1.22 on serve them; served only where it is installed. */
    public static final Kind<GenericKubernetesResource> VIRTUAL_SERVICE =
            custom("networking.istio.io", "v1", "VirtualService", "virtualservices");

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

    /** The vertical autoscaler; served only where it is installed. */
    public static final Kind<GenericKubernetesResource> VPA =
            custom("autoscaling.k8s.io", "v1", "VerticalPodAutoscaler", "verticalpodautoscalers");
    /** Istio's subsets; served only where Istio is installed. */
    public static final Kind<GenericKubernetesResource> DESTINATION_RULE =
            custom("networking.istio.io", "v1", "DestinationRule", "destinationrules");
    /** All versions of {@link #DESTINATION_RULE}, newest first. Part of the public API. */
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
     * Whether every API server serves it. Then a 404 speaks of one object, or comes from somebody on the way; of any
     * other kind it may mean that it is not installed.
     */
    public boolean everywhere() {
        return everywhere(group, plural);
    }

    /** As {@link #everywhere()}, of a kind by its group and its path segment. */
    public static boolean everywhere(String group, String plural) {
        return BUILT_IN.contains(group) && !plural.equals(SELF_SUBJECT_REVIEW.plural);
    }

    /** This kind for code that handles its objects without knowing their class. */
    @SuppressWarnings("unchecked")
    public Kind<HasMetadata> untyped() {
        return (Kind<HasMetadata>) this;
    }

    /** {@code group/version}, or the version alone in the core group. */
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** {@code deployment/cart}, as errors and logs name an object. */
    public String named(String name) {
        return kind.toLowerCase(java.util.Locale.ROOT) + "/" + name;
    }

    /** Caches are kept by kind: what tells kinds apart is enough. */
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
