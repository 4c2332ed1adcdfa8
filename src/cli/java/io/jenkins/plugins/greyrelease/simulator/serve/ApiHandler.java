package io.jenkins.plugins.greyrelease.simulator.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.LogSource;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.kube.SelectorText;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Serves the Kubernetes API of one simulated cluster over HTTP. */
final class ApiHandler implements HttpHandler {
    private static final Duration MAX_WATCH_DURATION = Duration.ofMinutes(30);

    private final Cluster cluster;
    private final Served served;
    private final String root;
    private final boolean secretPath;
    private final Set<EventFeed<?>> feeds = ConcurrentHashMap.newKeySet();
    private final Set<LogFeed> logs = ConcurrentHashMap.newKeySet();

    /**
     * State shared by all clusters of a simulated fleet that is served over HTTP.
     *
     * @param token the bearer token that requests must carry
     * @param writeExecutor the executor that writes responses
     * @param environments the cluster's settings for test environments, whose namespaces are not assumed to exist
     */
    record Served(
            RealTime time,
            JsonNode version,
            String token,
            Executor writeExecutor,
            Optional<EnvironmentsSpec> environments) {
        @Override
        public String toString() {
            return "state shared by all clusters";
        }
    }

    /**
     * @param root the path prefix before {@code /api}
     * @param secretPath whether {@code root} is an unguessable path. Requests to such a path need no token.
     */
    ApiHandler(Cluster cluster, String root, boolean secretPath, Served served) {
        this.cluster = cluster;
        this.secretPath = secretPath;
        this.root = root;
        this.served = served;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        ServedReply reply = new ServedReply(exchange);
        if (!isAuthenticated(exchange)) {
            reply.send(401, WireFormat.failure(401, "Unauthorized", "Unauthorized"));
            return;
        }
        String path = exchange.getRequestURI().getRawPath().substring(root.length());
        if (path.equals("/version")) {
            reply.send(200, served.version());
            return;
        }
        if (exchange.getRequestMethod().equals("GET") && handleDiscovery(exchange, path, reply)) {
            return;
        }
        Optional<ApiPath> apiPath = ApiPath.of(path);
        if (apiPath.isEmpty()) {
            reply.send(404, WireFormat.failure(404, "NotFound", "the server could not find the requested resource"));
            return;
        }
        byte[] sent = exchange.getRequestBody().readAllBytes();
        ListQuery query = ListQuery.of(exchange.getRequestURI());
        try {
            boolean review = apiPath.get().kind().equals(Kind.SELF_SUBJECT_ACCESS_REVIEW)
                    && ProtobufReview.TYPE.equals(exchange.getRequestHeaders().getFirst("Content-Type"));
            byte[] body = review ? ProtobufReview.json(sent) : sent;
            if (query.flag("watch") && query.text("sendInitialEvents") != null) {
                // Respond like a server without the WatchList feature, so that clients fall back to an ordinary list
                // request.
                reply.send(422, WireFormat.failure(422, "Invalid", "sendInitialEvents: Forbidden for watch"));
            } else if (exchange.getRequestMethod().equals("GET") && query.flag("watch")) {
                watch(
                        apiPath.get().kind(),
                        apiPath.get().namespace(),
                        query,
                        reply,
                        outputFormat(exchange, apiPath.get().kind().kind()));
            } else if (exchange.getRequestMethod().equals("GET")
                    && apiPath.get().subresource().equals("log")) {
                log(apiPath.get(), query, reply);
            } else if (exchange.getRequestMethod().equals("GET")
                    && apiPath.get().subresource().equals("exec")) {
                exec(apiPath.get(), query, reply);
            } else {
                CompletableFuture<JsonNode> response = call(exchange, apiPath.get(), query, body);
                boolean isRead = exchange.getRequestMethod().equals("GET");
                FieldFilter filter = FieldFilter.of(query.text("fieldSelector"));
                UnaryOperator<JsonNode> format =
                        outputFormat(exchange, apiPath.get().kind().kind());
                answer(
                        isRead ? response.thenApply(found -> format.apply(filter.filtered(found))) : response,
                        exchange.getRequestMethod(),
                        reply);
            }
        } catch (IllegalArgumentException e) {
            reply.send(400, WireFormat.failure(400, "BadRequest", e.getMessage()));
        } catch (UnsupportedOperationException e) {
            reply.send(405, WireFormat.failure(405, "MethodNotAllowed", e.getMessage()));
        }
    }

    /**
     * Handles the requests with which a client starts: those for API discovery and those for Namespace objects. Returns
     * whether the request was handled.
     */
    private boolean handleDiscovery(HttpExchange exchange, String path, ServedReply reply) throws IOException {
        Optional<JsonNode> discovery = ServedDiscovery.of(path);
        if (discovery.isPresent()) {
            reply.send(200, discovery.get());
            return true;
        }
        Optional<String> namespace = ServedNamespaces.requestedName(path)
                .filter(name -> ServedNamespaces.isAssumed(
                        name, ListQuery.of(exchange.getRequestURI()), served.environments()));
        namespace.ifPresent(name -> answer(
                inSimulation(() -> ServedNamespaces.of(cluster, name)).thenApply(outputFormat(exchange, "Namespace")),
                "GET",
                reply));
        return namespace.isPresent();
    }

    /**
     * Returns a function that converts a response to the format that the client requested, which is either plain
     * objects or a Table.
     */
    private UnaryOperator<JsonNode> outputFormat(HttpExchange exchange, String kind) {
        boolean includeObject =
                "Object".equals(ListQuery.of(exchange.getRequestURI()).text("includeObject"));
        return ServedTable.isRequested(exchange.getRequestHeaders().getFirst("Accept"))
                ? found -> ServedTable.of(kind, found, served.time().now(), includeObject)
                : found -> found;
    }

    /** Ends all watches. Must be called on the simulation thread. */
    void close() {
        feeds.forEach(EventFeed::end);
        logs.forEach(LogFeed::end);
    }

    private boolean isAuthenticated(HttpExchange exchange) {
        String given = exchange.getRequestHeaders().getFirst("Authorization");
        byte[] expected = ("Bearer " + served.token()).getBytes(StandardCharsets.UTF_8);
        return given == null ? secretPath : MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), expected);
    }

    private <T extends HasMetadata> void watch(
            Kind<T> kind, String namespace, ListQuery query, ServedReply reply, UnaryOperator<JsonNode> format) {
        var selector = SelectorText.parse(query.text("labelSelector"));
        Duration length = query.seconds("timeoutSeconds").orElse(MAX_WATCH_DURATION);
        EventFeed.WatchOptions watchOptions = new EventFeed.WatchOptions(
                query.flag("allowWatchBookmarks"), FieldFilter.of(query.text("fieldSelector")), format);
        EventFeed<T> feed = new EventFeed<>(kind, reply, watchOptions, served.time(), served.writeExecutor());
        String version = query.text("resourceVersion");
        served.time().run(() -> {
            feeds.add(feed);
            feed.setSource(cluster.watch(kind, namespace, selector, version == null ? "0" : version, feed));
            served.time().after(length, () -> {
                feeds.remove(feed);
                feed.end();
            });
        });
    }

    /**
     * Streams the existing log and then new lines, like the real API server. Only requests with {@code timestamps=true}
     * are supported, because all clients in this project set that option.
     */
    private void log(ApiPath apiPath, ListQuery query, ServedReply reply) {
        if (!query.flag("follow") || !query.flag("timestamps")) {
            throw new IllegalArgumentException("logs are only simulated with follow=true and timestamps=true");
        }
        String container = query.text("container");
        if (container == null) {
            throw new IllegalArgumentException("the container parameter is required");
        }
        LogSource source = new LogSource(
                apiPath.namespace(),
                apiPath.name(),
                container,
                Optional.ofNullable(query.text("sinceTime")).map(Instant::parse));
        LogFeed feed = new LogFeed(reply, served.time(), served.writeExecutor(), logs::remove);
        served.time().run(() -> {
            logs.add(feed);
            feed.setSource(cluster.log(source, feed));
        });
    }

    /**
     * Handles an exec request. A simulated container runs no programs, so the result depends only on the pod and the
     * container, not on the command.
     */
    private void exec(ApiPath apiPath, ListQuery query, ServedReply reply) {
        String container = query.text("container");
        if (container == null || query.text("command") == null) {
            throw new IllegalArgumentException("container and command are required");
        }
        PodCommand command = new PodCommand(
                apiPath.namespace(), apiPath.name(), container, List.of(query.text("command")), 0, MAX_WATCH_DURATION);
        respond(
                inSimulation(() -> cluster.exec(command).thenApply(result -> WireFormat.success())),
                reply,
                success -> CommandSocket.sendSuccess(reply));
    }

    private void answer(CompletableFuture<JsonNode> call, String method, ServedReply reply) {
        respond(call, reply, result -> reply.send(method.equals("POST") ? 201 : 200, result));
    }

    /** Sends the result of a successful call. */
    private interface ResultSender {
        void send(JsonNode result) throws IOException;
    }

    private void respond(CompletableFuture<JsonNode> call, ServedReply reply, ResultSender sender) {
        call.whenComplete((result, failure) -> served.writeExecutor().execute(() -> {
            try {
                if (failure == null) {
                    sender.send(result);
                } else if (Causes.of(failure) instanceof KubeException refusal) {
                    reply.sendError(refusal);
                } else {
                    reply.send(500, WireFormat.failure(500, "InternalError", failure.toString()));
                }
            } catch (IOException e) {
                // The client has disconnected.
                reply.end();
            }
        }));
    }

    private CompletableFuture<JsonNode> call(HttpExchange exchange, ApiPath apiPath, ListQuery query, byte[] body) {
        String method = exchange.getRequestMethod();
        WriteOptions options = "All".equals(query.text("dryRun")) ? WriteOptions.DRY_RUN : WriteOptions.FOR_REAL;
        String operation = method
                + (apiPath.name() == null ? " all" : " one")
                + (apiPath.subresource().isEmpty() ? "" : " " + apiPath.subresource());
        return switch (operation) {
            case "GET one" -> inSimulation(() -> get(apiPath.kind(), apiPath));
            case "GET all" -> {
                var selector = SelectorText.parse(query.text("labelSelector"));
                yield inSimulation(() -> cluster.list(apiPath.kind(), apiPath.namespace(), selector)
                        .thenApply(listing -> WireFormat.list(apiPath.kind(), listing)));
            }
            case "POST all" -> create(apiPath.kind(), sent(exchange, apiPath, query, body), options);
            case "PUT one" -> update(apiPath.kind(), sent(exchange, apiPath, query, body), options);
            case "PATCH one" -> {
                Patch patch = new Patch(patchType(exchange), new String(body, StandardCharsets.UTF_8));
                boolean strict = "Strict".equals(query.text("fieldValidation")) && !options.dryRun();
                yield inSimulation(() -> strict
                        ? patchStrictly(apiPath.kind(), apiPath, patch)
                        : patch(apiPath.kind(), apiPath, patch, options));
            }
            case "PUT one scale", "PATCH one scale" -> {
                int replicas = replicas(body);
                yield inSimulation(() -> cluster.scale(apiPath.kind(), apiPath.namespace(), apiPath.name(), replicas)
                        .thenApply(object -> WireFormat.scale(object, replicas)));
            }
            case "DELETE one" -> {
                DeleteOptions deleteOptions =
                        ServedDeletion.options(body.length == 0 ? WireFormat.empty() : WireFormat.object(body));
                yield inSimulation(
                        () -> cluster.delete(apiPath.kind(), apiPath.namespace(), apiPath.name(), deleteOptions)
                                .thenApply(nothing -> WireFormat.success()));
            }
            case "POST one eviction" -> {
                DeleteOptions requestedOptions =
                        ServedDeletion.options(WireFormat.object(body).path("deleteOptions"));
                yield inSimulation(() -> cluster.evict(apiPath.namespace(), apiPath.name(), requestedOptions)
                        .thenApply(nothing -> WireFormat.success()));
            }
            default ->
                throw new UnsupportedOperationException(
                        "the server does not allow this method on the requested" + " resource: " + method);
        };
    }

    private <T extends HasMetadata> CompletableFuture<JsonNode> get(Kind<T> kind, ApiPath apiPath) {
        return cluster.get(kind, apiPath.namespace(), apiPath.name()).thenApply(WireFormat::tree);
    }

    private <T extends HasMetadata> CompletableFuture<JsonNode> create(
            Kind<T> kind, SentObject sent, WriteOptions options) {
        T object = sent.as(kind);
        return inSimulation(() -> cluster.create(kind, object, options).thenApply(WireFormat::tree));
    }

    private <T extends HasMetadata> CompletableFuture<JsonNode> update(
            Kind<T> kind, SentObject sent, WriteOptions options) {
        T object = sent.as(kind);
        // update() takes the old and the new object, but a PUT request carries only the new object. Pass that object
        // for both parameters. Its resourceVersion is enough to detect conflicts.
        return inSimulation(() -> cluster.update(kind, object, object, options).thenApply(WireFormat::tree));
    }

    private <T extends HasMetadata> CompletableFuture<JsonNode> patch(
            Kind<T> kind, ApiPath apiPath, Patch patch, WriteOptions options) {
        return cluster.patch(kind, apiPath.namespace(), apiPath.name(), patch, options)
                .thenApply(WireFormat::tree);
    }

    /**
     * Applies a patch with strict field validation. The patch is first sent as a dry run, because a dry run rejects
     * unknown fields.
     */
    private <T extends HasMetadata> CompletableFuture<JsonNode> patchStrictly(
            Kind<T> kind, ApiPath apiPath, Patch patch) {
        return patch(kind, apiPath, patch, WriteOptions.DRY_RUN)
                .thenCompose(fine -> patch(kind, apiPath, patch, WriteOptions.FOR_REAL));
    }

    private static SentObject sent(HttpExchange exchange, ApiPath apiPath, ListQuery query, byte[] body) {
        ObjectNode object = withPathMetadata(apiPath, body);
        return new SentObject(
                object,
                WireFormat.duplicates(body),
                query.text("fieldValidation"),
                warning -> exchange.getResponseHeaders().add("Warning", warning));
    }

    /**
     * Parses the body, and takes the object's name and namespace from the URL path. These two fields are optional in
     * the body. If they are present, they must match the path.
     */
    private static ObjectNode withPathMetadata(ApiPath apiPath, byte[] body) {
        ObjectNode object = WireFormat.object(body);
        ObjectNode meta = object.withObjectProperty("metadata");
        setFromPath(meta, "namespace", apiPath.namespace());
        setFromPath(meta, "name", apiPath.name());
        return object;
    }

    private static void setFromPath(ObjectNode meta, String key, String expected) {
        if (expected != null && meta.hasNonNull(key) && !meta.get(key).asText().equals(expected)) {
            throw new IllegalArgumentException(
                    "the " + key + " of the provided object does not match the " + key + " sent on the request");
        }
        if (expected != null) {
            meta.put(key, expected);
        }
    }

    private static int replicas(byte[] body) {
        JsonNode replicas = WireFormat.object(body).path("spec").path("replicas");
        if (!replicas.canConvertToInt() || !replicas.isIntegralNumber()) {
            throw new IllegalArgumentException("spec.replicas of the Scale object must be an integer");
        }
        return replicas.intValue();
    }

    private static Patch.Type patchType(HttpExchange exchange) {
        String type = String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type"));
        return switch (type.replaceFirst(";.*", "").strip().toLowerCase(Locale.ROOT)) {
            case "application/json-patch+json" -> Patch.Type.JSON;
            case "application/merge-patch+json" -> Patch.Type.MERGE;
            case "application/strategic-merge-patch+json" -> Patch.Type.STRATEGIC;
            default -> throw new IllegalArgumentException("unsupported patch type " + type);
        };
    }

    /** Runs a call on the simulation thread. If the call fails, the returned future fails with the unwrapped cause. */
    private CompletableFuture<JsonNode> inSimulation(Supplier<CompletableFuture<? extends JsonNode>> call) {
        CompletableFuture<JsonNode> response = new CompletableFuture<>();
        served.time().run(() -> call.get().whenComplete((result, failure) -> {
            if (failure == null) {
                response.complete(result);
            } else {
                response.completeExceptionally(Causes.of(failure));
            }
        }));
        return response;
    }
}
