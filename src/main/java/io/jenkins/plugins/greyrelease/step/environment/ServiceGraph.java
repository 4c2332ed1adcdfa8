package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.objects.PodReferences;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls between workloads and Services, as they would be with the branch's objects in place of the base's. Objects
 * have names such as {@code deployment/cart} and {@code service/cart}.
 */
final class ServiceGraph {

    private final SortedMap<String, ObjectNode> objects;
    private final Map<String, PodReferences> references = new TreeMap<>();
    private final Map<String, List<String>> users = new TreeMap<>();

    /** The Services whose addresses each workload or ExternalName Service has. */
    private final Map<String, Set<String>> calls = new TreeMap<>();

    /** Like {@link #calls}, and also the Services whose names only occur as words. */
    private final Map<String, Set<String>> mentions = new TreeMap<>();

    /** The workloads that each Service selects, with the base's labels or with the branch's. */
    private final Map<String, Set<String>> backends = new TreeMap<>();

    private final ServiceNames names;

    ServiceGraph(BaseNamespace base, Map<String, ObjectNode> branch, String namespace) {
        objects = new TreeMap<>(base.objects());
        objects.putAll(branch);
        names = new ServiceNames(
                base.name(),
                namespace,
                objects.values().stream()
                        .filter(each -> Contents.is(each, Kind.SERVICE))
                        .map(ObjectContent::name)
                        .collect(Collectors.toSet()));
        objects.forEach((name, object) -> {
            if (Contents.isWorkload(object)) {
                references.put(name, new PodReferences(Contents.template(object)));
            }
        });
        objects.forEach((name, object) -> {
            if (Contents.is(object, Kind.SERVICE)) {
                backends.put(name, new TreeSet<>());
                workloads().stream()
                        .filter(each -> Contents.selects(object, objects.get(each))
                                || Contents.selects(object, base.objects().getOrDefault(each, objects.get(each))))
                        .forEach(backends.get(name)::add);
            }
            users.put(
                    name,
                    workloads().stream()
                            .filter(each -> references.get(each).uses(name))
                            .toList());
            addMentions(name, object);
        });
    }

    private void addMentions(String name, ObjectNode object) {
        boolean isConfig = object.has("data");
        List<String> callers = isConfig ? users(name) : List.of(name);
        if (callers.isEmpty()) {
            return;
        }
        AddressFields.read(object, (key, text) -> {
            List<ServiceNames.Mention> found = names.find(key, text);
            callers.stream()
                    .filter(user -> !isConfig || references.get(user).reads(name, key))
                    .forEach(user -> found.forEach(each -> add(user, each)));
        });
    }

    private void add(String caller, ServiceNames.Mention mention) {
        String service = Kind.SERVICE.named(mention.service());
        mentions.computeIfAbsent(caller, any -> new TreeSet<>()).add(service);
        if (mention.isAddress()) {
            calls.computeIfAbsent(caller, any -> new TreeSet<>()).add(service);
        }
    }

    ServiceNames names() {
        return names;
    }

    SortedMap<String, ObjectNode> objects() {
        return objects;
    }

    Set<String> workloads() {
        return references.keySet();
    }

    /** The workloads that use a ConfigMap, Secret or ServiceAccount. */
    List<String> users(String object) {
        return users.getOrDefault(object, List.of());
    }

    Set<String> calls(String caller) {
        return calls.getOrDefault(caller, Set.of());
    }

    Set<String> mentions(String caller) {
        return mentions.getOrDefault(caller, Set.of());
    }

    Set<String> backends(String service) {
        return backends.getOrDefault(service, Set.of());
    }

    List<String> servicesOf(String workload) {
        return backends.keySet().stream()
                .filter(each -> backends.get(each).contains(workload))
                .toList();
    }

    /** Returns the start and everything that can be reached from it. */
    static SortedSet<String> closure(Collection<String> start, Function<String, Stream<String>> next) {
        SortedSet<String> reached = new TreeSet<>(start);
        Deque<String> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            next.apply(open.remove()).filter(reached::add).forEach(open::add);
        }
        return reached;
    }
}
