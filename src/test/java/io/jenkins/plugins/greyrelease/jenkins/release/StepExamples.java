package io.jenkins.plugins.greyrelease.jenkins.release;

import java.util.List;
import java.util.stream.Stream;

/**
 * A valid call of every step, as YAML for {@link ObservedController}. NS and CLUSTER are placeholders for the step's
 * target.
 */
final class StepExamples {
    private static final String APP = "app: cart, namespace: NS, clusters: [CLUSTER]";
    private static final String IMAGE = "image: 'reg.example/shop/cart:2'";

    /** Steps whose arguments specify the cluster and the namespace. */
    static final List<String> WITH_TARGET = List.of(
            "canaryBatch: {" + APP + ", " + IMAGE + ", batches: [1, rest]}",
            "canaryBatch: {" + APP + ", " + IMAGE + ", batches: [1, rest], traffic: {weights: [10, 100]}}",
            "canaryBatch: {" + APP + ", batches: [rest], patch: {spec: {template: {metadata: {annotations: {a: b}}}}}}",
            "canaryBatch: {" + APP + ", batches: [rest], patch: {capacityAdvice: {apply: NS/cart, clusters: [north]}}}",
            "blueGreen: {" + APP + ", " + IMAGE + ", hold: 1m}",
            "releaseGroup: {name: checkout, namespace: NS, clusters: [CLUSTER], batches: [1, rest], stages: [[{app: cart, "
                    + IMAGE + "}]]}",
            "rollback: {" + APP + "}",
            "hpaPolicy: {" + APP + ", min: 3, max: 6, cpu: 60%}",
            "pdbGuard: {namespace: NS, clusters: [CLUSTER], fix: true}",
            "capacityAdvice: {namespace: NS, clusters: [CLUSTER]}",
            "capacityAdvice: {apply: NS/cart, clusters: [CLUSTER]}",
            "rackSpread: {namespace: NS, clusters: [CLUSTER]}",
            "rackSpread: {apply: NS/cart, clusters: [CLUSTER]}",
            "dumpOnFailure: {" + APP + ", healthCheck: 'true'}",
            "testEnvironment: {cluster: CLUSTER, base: NS, branch: main, images: {cart: 'reg.example/shop/cart:2'}, keep: 1h}",
            "isolatePod: {" + APP + ", pod: worst}",
            "freezeOverride: {" + APP + ", reason: INC-42}",
            "podExec: {" + APP + ", command: 'true'}",
            "clusterFailover: {from: west, to: CLUSTER, namespaces: [NS]}",
            "clusterFailover: {from: west, to: CLUSTER, namespaces: [shop2, NS]}");

    /** Steps that affect all namespaces of a cluster. */
    static final List<String> WHOLE_CLUSTER = List.of(
            "nodeMaintenance: {cluster: CLUSTER, nodes: [CLUSTER-node-1], reboots: false}",
            "rebalance: {cluster: CLUSTER}",
            "nodeLabels: {file: nodes.csv, clusters: [CLUSTER], apply: true}",
            "capacityAdvice: {clusters: [CLUSTER]}",
            "rackSpread: {clusters: [CLUSTER]}");

    /** Steps that get their target from the enclosing release. */
    static final List<String> IN_BLOCK = List.of(
            "metricGate: {source: prometheus, measure: 2m, minRequests: 20}",
            "metricGate: {source: elasticsearch, measure: 2m, minRequests: 20}",
            "metricGate: {source: skywalking, measure: 2m, minRequests: 20}",
            "metricGate: {source: http, measure: 2m, minRequests: 20}",
            "logGate: {pattern: ERROR, measure: 2m}",
            "trafficShift: {weight: 50}");

    /**
     * A step that builds an image in a Kubernetes Job. The fleet configuration places the Job in the namespace shop of
     * the cluster east.
     */
    static final String DOCKERFILE = "buildBaseImage: {type: php, definition: docker, tag: '1', registry: main}";

    /** Steps that use no cluster. */
    static final List<String> CLUSTERLESS = List.of(
            "buildBaseImage: {type: java, definition: base, tag: '1', registry: main}",
            "buildImage: {app: cart, base: 'reg.example/shop/cart:1', into: /app, artifact: base, tag: '9', registry: main/shop}",
            "harborSync: {" + IMAGE + ", to: [copy]}",
            "sonarGate: {project: cart}",
            "jiraChange: {issue: CHG-1}",
            "jiraChange: {project: CHG, summary: Release}",
            "gitlabReport: {project: shop/cart, commit: main}");

    /** An approval is not run as a task, and has no access to clusters or metric sources. */
    static final String APPROVAL = "manualApproval: {message: 'Continue?'}";

    private StepExamples() {}

    static Stream<String> all() {
        return Stream.of(WITH_TARGET, WHOLE_CLUSTER, IN_BLOCK, CLUSTERLESS, List.of(DOCKERFILE, APPROVAL))
                .flatMap(List::stream);
    }

    static String at(String example, String cluster, String namespace) {
        return example.replace("CLUSTER", cluster).replace("NS", namespace);
    }
}
