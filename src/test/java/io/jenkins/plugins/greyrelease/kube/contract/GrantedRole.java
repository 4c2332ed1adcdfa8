package io.jenkins.plugins.greyrelease.kube.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Grants the permissions of a ClusterRole in {@code examples/rbac} and records their use. A simulated cluster passed to
 * {@link #in} allows only those permissions. A test performs every operation that the role is meant for. If the
 * operations succeed, no permission is missing. The test then calls {@link #assertAllPermissionsUsed} to show that no
 * permission is superfluous.
 *
 * <p>This does not prove that the test made every call that the product code can make.
 */
public final class GrantedRole {
    private static final Path DIRECTORY = Path.of("examples/rbac");
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    /** Permissions that no test uses, each with the reason why it is granted anyway. */
    private static final Map<String, String> NOT_SEEN = Map.of();

    /** Permissions that the code uses if they are granted, but does not require. */
    private static final Set<String> OPTIONAL = Set.of("list limitranges.");

    private final List<PolicyRule> rules;
    private final SortedSet<String> used = new TreeSet<>();

    /** @param files files in {@code examples/rbac} whose roles are granted together */
    public GrantedRole(String... files) {
        this.rules =
                Stream.of(files).flatMap(file -> role(file).getRules().stream()).toList();
    }

    /** Grants two roles together. */
    public GrantedRole(String file, String other) {
        this.rules = new ArrayList<>(role(file).getRules());
        rules.addAll(role(other).getRules());
    }

    /** Reads the ClusterRole from an example file. */
    public static ClusterRole role(String file) {
        try {
            // The first YAML document is the role. Any further documents are bindings.
            String[] documents = Files.readString(DIRECTORY.resolve(file)).split("\n---\n");
            return YAML.unmarshal(documents[0], ClusterRole.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns one {@code verb resource.group} entry for each verb of each resource. */
    public static SortedSet<String> listed(List<PolicyRule> rules) {
        SortedSet<String> all = new TreeSet<>();
        for (PolicyRule rule : rules) {
            for (String group : rule.getApiGroups()) {
                for (String resource : rule.getResources()) {
                    rule.getVerbs().forEach(verb -> all.add(verb + " " + resource + "." + group));
                }
            }
        }
        return all;
    }

    /**
     * Restricts the client to these permissions in the cluster.
     *
     * @param namespace a namespace, or {@code Rbac.ANY}
     */
    public GrantedRole in(ApiServer server, String namespace) {
        server.rbac().grant(SimulatedClusterPort.WHO, namespace, rules);
        server.rbac().listen(request -> {
            // Every release tries to read the freezes, which have their own namespace and roles.
            if (request.user().equals(SimulatedClusterPort.WHO) && !Role.FREEZE_NAMESPACE.equals(request.namespace())) {
                used.add(request.verb() + " " + request.resource() + "." + request.group());
            }
        });
        return this;
    }

    /** Asserts that every granted permission was used, and that no other permission was requested. */
    public void assertAllPermissionsUsed() {
        SortedSet<String> needed = new TreeSet<>(used);
        needed.addAll(NOT_SEEN.keySet());
        needed.removeIf(each -> OPTIONAL.contains(each) && !listed(rules).contains(each));
        assertThat(listed(rules)).isEqualTo(needed);
    }
}
