package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides which workloads and Services run in the environment, and which Services are shared with the base. */
final class ServiceSelection {

    private final ServiceGraph graph;
    private final TestEnvironmentArgs.Dependencies wanted;
    private final PolicyCheck policies;
    private final PlanRemarks remarks;

    /** The changed workloads and Services, and everything that calls them directly or indirectly. */
    private final SortedSet<String> affected;

    private final SortedSet<String> own;
    private final SortedSet<String> shared = new TreeSet<>();

    /** @param changed the workloads and Services that the branch changes */
    ServiceSelection(
            ServiceGraph graph,
            Set<String> changed,
            TestEnvironmentArgs.Dependencies wanted,
            PolicyCheck policies,
            PlanRemarks remarks) {
        this.graph = graph;
        this.wanted = wanted;
        this.policies = policies;
        this.remarks = remarks;
        affected = ServiceGraph.closure(changed, this::callers);
        Set<String> start = new TreeSet<>(affected);
        changed.forEach(each -> start.addAll(graph.backends(each)));
        wanted.copy().forEach(name -> start.addAll(listedToCopy(name)));
        own = ServiceGraph.closure(start, this::needed);
        own.forEach(each -> shared.addAll(graph.mentions(each)));
        shared.removeAll(own);
        wanted.share().forEach(this::share);
        noteBypasses();
    }

    /** The workloads and Services that run in the environment. */
    SortedSet<String> own() {
        return own;
    }

    SortedSet<String> shared() {
        return shared;
    }

    /** A workload without a Service is not a caller, because no request in the environment can reach it. */
    private Stream<String> callers(String object) {
        return Stream.concat(
                graph.servicesOf(object).stream(),
                graph.objects().keySet().stream()
                        .filter(each -> graph.calls(each).contains(object))
                        .filter(each -> !graph.workloads().contains(each)
                                || !graph.servicesOf(each).isEmpty()));
    }

    private Stream<String> needed(String object) {
        return Stream.concat(
                graph.servicesOf(object).stream(),
                graph.calls(object).stream()
                        .filter(service -> !affected.contains(service) && isCopied(object, service))
                        .flatMap(service -> withBackends(service).stream()));
    }

    private boolean isCopied(String caller, String service) {
        ObjectNode target = graph.objects().get(service);
        boolean canCopy = !graph.backends(service).isEmpty()
                && graph.backends(service).stream().noneMatch(each -> each.startsWith(Kind.DAEMON_SET.named("")))
                && !wanted.share().contains(ObjectContent.name(target));
        if (canCopy && wanted.copiesAll()) {
            return true;
        }
        Optional<String> blocked = graph.backends(service).stream()
                .filter(backend -> graph.workloads().contains(caller))
                .flatMap(
                        backend -> policies
                                .blocker(
                                        graph.objects().get(caller),
                                        graph.objects().get(backend))
                                .stream())
                .findFirst();
        blocked.ifPresent(policy -> remarks.note(
                canCopy
                        ? service + " is copied, because " + policy + " would block calls to the base"
                        : policy + " blocks the calls from " + caller + " to the shared " + service
                                + ". Allow them in a NetworkPolicy of the base"));
        return canCopy && blocked.isPresent();
    }

    private List<String> withBackends(String service) {
        return Stream.concat(Stream.of(service), graph.backends(service).stream())
                .toList();
    }

    private List<String> listedToCopy(String name) {
        String service = Kind.SERVICE.named(name);
        List<String> found = graph.backends(service).isEmpty()
                ? graph.workloads().stream()
                        .filter(each -> each.endsWith("/" + name))
                        .toList()
                : withBackends(service);
        if (found.isEmpty()) {
            remarks.problem("'copy' lists '" + name + "', which is neither a workload nor the Service of a workload"
                    + NameSuggestions.hint(name, new TreeSet<>(graph.names().services())) + ". Correct the name");
        }
        return found;
    }

    private void share(String name) {
        String service = Kind.SERVICE.named(name);
        if (!graph.objects().containsKey(service)) {
            remarks.problem("'share' lists '" + name + "', which is not a Service"
                    + NameSuggestions.hint(name, new TreeSet<>(graph.names().services())) + ". Correct the name");
        } else if (own.contains(service)) {
            remarks.problem(service + " cannot be shared, because "
                    + (affected.contains(service)
                            ? "it is changed or calls a changed service"
                            : "its workload is copied")
                    + ". Remove it from 'share'");
        } else {
            shared.add(service);
        }
    }

    /** Reports the requests that leave the environment and might then reach the base's version of a copy. */
    private void noteBypasses() {
        Set<String> reached = ServiceGraph.closure(
                shared,
                each -> Stream.concat(
                        graph.backends(each).stream(),
                        graph.calls(each).stream().filter(service -> !own.contains(service))));
        for (String caller : reached) {
            graph.mentions(caller).stream()
                    .filter(own::contains)
                    .forEach(service -> remarks.note(caller + " runs only in the base and "
                            + (graph.calls(caller).contains(service) ? "calls" : "might call") + " the base's "
                            + service
                            + ". To send such calls to the environment, add '"
                            + ObjectContent.name(graph.objects().get(caller)) + "' to 'copy'"));
        }
    }
}
