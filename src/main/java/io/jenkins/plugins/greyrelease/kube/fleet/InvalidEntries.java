package io.jenkins.plugins.greyrelease.kube.fleet;

import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Access;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.BuildsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.MetricsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.NotifySpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Marks each invalid entry of a fleet with its problems, so that the valid entries remain usable. If several entries
 * have the same name, all of them are marked invalid, because the name would be ambiguous.
 */
final class InvalidEntries {
    /** Matches a problem such as {@code clusters[0].name: 'a b' is not a valid name}. */
    private static final Pattern PROBLEM = Pattern.compile("(\\w+(?:\\[\\d+])?)(?:\\.|: )(.*)", Pattern.DOTALL);

    private final Map<String, List<String>> problems = new LinkedHashMap<>();

    /** @param problems the problems as {@link FleetReader} records them, each prefixed with its path */
    InvalidEntries(List<String> problems) {
        for (String problem : problems) {
            Matcher matcher = PROBLEM.matcher(problem);
            if (!matcher.matches()) {
                throw new IllegalArgumentException(
                        "an error message about the fleet does not start with a YAML path: " + problem);
            }
            this.problems
                    .computeIfAbsent(matcher.group(1), path -> new ArrayList<>())
                    .add(matcher.group(2));
        }
    }

    /** @param read the parts of the fleet that could be parsed */
    FleetSpec marked(FleetSpec read) {
        return new FleetSpec(
                clusters(read.clusters()),
                registries(read.registries()),
                read.jira().map(service -> service("jira", service)),
                read.sonarqube().map(service -> service("sonarqube", service)),
                read.gitlab().map(service -> service("gitlab", service)),
                read.prometheus().map(service -> service("prometheus", service)),
                read.cmdb().map(service -> service("cmdb", service)),
                metrics(read.metrics()),
                read.builds().map(this::builds),
                notifications(read.notifications()),
                read.confirm());
    }

    private List<ClusterSpec> clusters(List<ClusterSpec> read) {
        List<ClusterSpec> marked = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < read.size(); i++) {
            ClusterSpec each = read.get(i);
            String path = path("clusters", i);
            List<String> errors = problemsAt(path);
            errors.addAll(duplicateProblems("clusters", read, i, ClusterSpec::name, "name"));
            if (errors.isEmpty()) {
                marked.add(each);
            } else if (!each.equals(ClusterSpec.simulated(""))) {
                marked.add(new ClusterSpec(
                        name(each.name(), path, names),
                        each.idc(),
                        each.labels(),
                        each.namespaces(),
                        Optional.of(new Access.Invalid(new InvalidEntry(errors))),
                        each.simulate(),
                        each.manifestKinds(),
                        each.testEnvironments()));
            }
        }
        return marked;
    }

    private List<RegistrySpec> registries(List<RegistrySpec> read) {
        List<RegistrySpec> marked = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < read.size(); i++) {
            RegistrySpec each = read.get(i);
            String path = path("registries", i);
            List<String> errors = problemsAt(path);
            errors.addAll(duplicateProblems("registries", read, i, RegistrySpec::name, "name"));
            errors.addAll(duplicateProblems("registries", read, i, RegistrySpec::host, "url"));
            if (errors.isEmpty()) {
                marked.add(each);
            } else if (!each.name().isEmpty() || !each.url().isEmpty()) {
                marked.add(new RegistrySpec(
                        name(each.name(), path, names),
                        each.idc(),
                        AccessReader.guessUrl(each.url()),
                        each.credentials(),
                        each.upstream(),
                        Optional.empty(),
                        Optional.of(new InvalidEntry(errors))));
            }
        }
        return marked;
    }

    private List<MetricsSpec> metrics(List<MetricsSpec> read) {
        List<MetricsSpec> marked = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < read.size(); i++) {
            MetricsSpec each = read.get(i);
            String path = path("metrics", i);
            if (!each.name().isEmpty() || !each.server().url().isEmpty()) {
                marked.add(new MetricsSpec(name(each.name(), path, names), each.type(), service(path, each.server())));
            }
        }
        return marked;
    }

    private ServiceSpec service(String path, ServiceSpec read) {
        List<String> errors = problemsAt(path);
        return errors.isEmpty()
                ? read
                : new ServiceSpec(
                        AccessReader.guessUrl(read.url()),
                        read.credentials(),
                        Optional.empty(),
                        read.webhookSecret(),
                        read.accounts(),
                        read.publicComments(),
                        Optional.empty(),
                        Optional.of(new InvalidEntry(errors)));
    }

    private BuildsSpec builds(BuildsSpec read) {
        List<String> errors = problemsAt("builds");
        return errors.isEmpty()
                ? read
                : new BuildsSpec(
                        read.cluster(),
                        read.namespace(),
                        read.image(),
                        read.pullSecret(),
                        read.credentials(),
                        read.platform(),
                        read.cpu(),
                        read.memory(),
                        read.timeout(),
                        Optional.of(new InvalidEntry(errors)));
    }

    private List<NotifySpec> notifications(List<NotifySpec> read) {
        List<NotifySpec> valid = new ArrayList<>();
        for (int i = 0; i < read.size(); i++) {
            if (!problems.containsKey(path("notify", i))) {
                valid.add(read.get(i));
            }
        }
        return valid;
    }

    private static String path(String list, int index) {
        return list + "[" + index + "]";
    }

    private List<String> problemsAt(String path) {
        return new ArrayList<>(problems.getOrDefault(path, List.of()));
    }

    /**
     * Returns the problems of other entries that have the same value for this key. This is needed because
     * {@link FleetReader} reports a duplicate only on the later of two entries.
     */
    private <T> List<String> duplicateProblems(
            String list, List<T> all, int index, Function<T, String> text, String key) {
        String own = text.apply(all.get(index)).toLowerCase(Locale.ROOT);
        List<String> found = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (i != index
                    && !own.isEmpty()
                    && text.apply(all.get(i)).toLowerCase(Locale.ROOT).equals(own)) {
                String path = path(list, i);
                problemsAt(path).stream()
                        .filter(problem -> problem.startsWith(key + ": "))
                        .forEach(problem -> found.add(path + "." + problem));
            }
        }
        return found;
    }

    /**
     * Returns an entry's name. If the name is missing or already taken, returns the entry's path in the configuration
     * instead, such as {@code clusters[0]}.
     */
    private static String name(String name, String path, Set<String> taken) {
        return name.isEmpty() || !taken.add(name) ? path : name;
    }
}
