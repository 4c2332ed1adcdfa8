package io.jenkins.plugins.greyrelease.step.environment;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the manifests of services for tests. */
final class Shop {

    private Shop() {}

    /** @param variables the name and value of each environment variable, such as {@code DB=db:80} */
    static String app(String name, String... variables) {
        return deployment(name, "", variables) + service(name, name);
    }

    /** @param fields further fields of the container and then of the pod, separated by a semicolon */
    static String deployment(String name, String fields, String... variables) {
        String[] parts = (fields + " ; ").split(";");
        String env = Stream.of(variables)
                .map(each -> each.split("=", 2))
                .map(pair -> "{name: " + pair[0] + ", value: '" + pair[1] + "'}")
                .collect(Collectors.joining(", "));
        return """
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: 2
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s, team: shop}}
                    spec: {containers: [{name: server, image: 'shop/%1$s:1', env: [%2$s], %3$s}], %4$s}
                """.formatted(name, env, parts[0], parts[1]);
    }

    static String statefulSet(String name) {
        return deployment(name, "").replace("Deployment", "StatefulSet").replace("replicas: 2", "serviceName: " + name);
    }

    /** @param completions 0 for a Job that completes without a pod */
    static String job(String name, int completions) {
        return object(
                "batch/v1",
                "Job",
                name,
                "spec: {completions: " + completions
                        + ", template: {spec: {restartPolicy: Never, containers: [{name: job, image: 'shop/job:1'}]}}}");
    }

    static String service(String name, String app) {
        return object("v1", "Service", name, "spec: {selector: {app: " + app + "}, ports: [{port: 80}]}");
    }

    /** @param name can be followed by further fields of the metadata */
    static String object(String apiVersion, String kind, String name, String fields) {
        return "---\n{apiVersion: %s, kind: %s, metadata: {name: %s}, %s}\n".formatted(apiVersion, kind, name, fields);
    }

    static String policy(String name, String spec) {
        return object("networking.k8s.io/v1", "NetworkPolicy", name, "spec: {" + spec + "}");
    }

    /** The fields of a PersistentVolumeClaim. */
    static String claim(String fields) {
        return "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, " + fields + "}";
    }

    /** Services with the names and calls of Google's Online Boutique. */
    static String boutique() {
        return app(
                        "frontend",
                        calls("productcatalog", "currency", "cart", "recommendation", "shipping", "checkout", "ad"))
                + object(
                        "v1",
                        "Service",
                        "frontend-external",
                        "spec: {type: LoadBalancer, selector: {app: frontend}, ports: [{port: 80}]}")
                + app("checkoutservice", calls("productcatalog", "shipping", "payment", "email", "currency", "cart"))
                + app("recommendationservice", calls("productcatalog"))
                + app("cartservice", "REDIS_ADDR=redis-cart:6379")
                + app("redis-cart")
                + deployment("loadgenerator", "", "FRONTEND_ADDR=frontend:80")
                + Stream.of("productcatalog", "currency", "shipping", "ad", "payment", "email")
                        .map(name -> app(name + "service"))
                        .collect(Collectors.joining());
    }

    private static String[] calls(String... services) {
        return Stream.of(services)
                .map(name -> name.toUpperCase(Locale.ROOT) + "_ADDR=" + name + "service:80")
                .toArray(String[]::new);
    }
}
