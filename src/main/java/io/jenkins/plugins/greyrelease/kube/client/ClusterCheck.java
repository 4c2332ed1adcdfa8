package io.jenkins.plugins.greyrelease.kube.client;

import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.PermissionReview;
import io.jenkins.plugins.greyrelease.kube.RbacPermission;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The result of a connection test. The test checks whether a cluster is usable, and changes nothing in the cluster.
 *
 * @param server the server's version and clock
 * @param user the authenticated username; empty if the server does not report it
 * @param namespaces the checked namespaces; empty for a cluster-wide check
 * @param lacks the missing permissions of each role, in order
 * @param problems messages about anything else that prevents releases
 */
public record ClusterCheck(
        ServerInfo server,
        Optional<String> user,
        List<String> namespaces,
        List<MissingPermissions> lacks,
        List<String> problems) {

    public ClusterCheck {
        namespaces = List.copyOf(namespaces);
        lacks = List.copyOf(lacks);
        problems = List.copyOf(problems);
    }

    /** The missing permissions of one role. */
    public record MissingPermissions(Role role, List<RbacPermission.Missing> lacks) {
        public MissingPermissions {
            lacks = List.copyOf(lacks);
        }

        /** Returns instructions for granting the role. */
        public String remedy() {
            return "apply examples/rbac/" + role.file() + " and bind ClusterRole " + role.name();
        }
    }

    /**
     * Tests a cluster.
     *
     * @param client the fleet that contains the cluster; it is not closed
     * @param cluster the cluster's name
     * @param namespaces the namespaces to check; empty for a cluster-wide check
     * @param roles the roles to check
     * @return fails with a {@link KubeException} if the cluster is unreachable or rejects the credentials. The request
     *     timeouts limit how long the test takes
     */
    public static CompletableFuture<ClusterCheck> of(
            KubernetesFleet client, String cluster, List<String> namespaces, List<Role> roles, Scheduler scheduler) {
        Cluster port = client.fleet().member(cluster).orElseThrow().cluster();
        return client.about(cluster).thenCompose(server -> {
            CompletableFuture<Optional<String>> user = user(port);
            CompletableFuture<List<MissingPermissions>> lacks = lacks(port, namespaces, roles);
            CompletableFuture<List<String>> watch = lacks.thenCompose(missing -> canWatch(missing)
                    ? WatchProbe.of(port, scheduler, namespaces)
                    : CompletableFuture.completedFuture(List.of()));
            return user.thenCombine(
                            lacks,
                            (username, missing) -> new ClusterCheck(server, username, namespaces, missing, List.of()))
                    .thenCombine(watch, (found, watchProblems) -> found.withProblems(watchProblems));
        });
    }

    /**
     * Returns whether the connection test should try to watch Deployments. If a permission on Deployments is missing,
     * the test skips the watch, because that problem is already reported.
     */
    private static boolean canWatch(List<MissingPermissions> lacks) {
        return lacks.stream()
                .flatMap(each -> each.lacks().stream())
                .noneMatch(lack -> lack.right().kind().equals(Kind.DEPLOYMENT));
    }

    private ClusterCheck withProblems(List<String> watchProblems) {
        List<String> all = new ArrayList<>(server.problem().stream().toList());
        all.addAll(watchProblems);
        return new ClusterCheck(server, user, namespaces, lacks, all);
    }

    /** Whether the test found no problem and no missing permission. */
    public boolean isOk() {
        return problems.isEmpty() && lacks.isEmpty();
    }

    /** Returns warnings that do not block releases. */
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>(
                server.problem().isEmpty() ? server.remark().stream().toList() : List.of());
        server.exposed().ifPresent(remarks::add);
        server.ahead()
                .filter(ahead -> !ahead.isZero())
                .ifPresent(ahead -> remarks.add("the cluster's clock is "
                        + ahead.abs().toSeconds() + " s " + (ahead.isNegative() ? "behind" : "ahead of")
                        + " this machine's clock. Releases are not affected, but timestamps in logs will differ"));
        return remarks;
    }

    private static CompletableFuture<Optional<String>> user(Cluster cluster) {
        return cluster.create(Kind.SELF_SUBJECT_REVIEW, new SelfSubjectReview(), WriteOptions.FOR_REAL)
                .handle((answer, failure) -> {
                    if (failure == null) {
                        return Optional.ofNullable(answer.getStatus())
                                .map(status -> status.getUserInfo().getUsername());
                    }
                    Throwable cause = Causes.of(failure);
                    if (cause instanceof KubeException kube
                            && (kube.reason() == Reason.NOT_FOUND || kube.reason() == Reason.FORBIDDEN)) {
                        // the server is too old for SelfSubjectReview, or forbids it
                        return Optional.empty();
                    }
                    throw new CompletionException(cause);
                });
    }

    private static CompletableFuture<List<MissingPermissions>> lacks(
            Cluster cluster, List<String> namespaces, List<Role> roles) {
        CompletableFuture<List<MissingPermissions>> all = CompletableFuture.completedFuture(List.of());
        for (Role role : roles) {
            CompletableFuture<List<RbacPermission.Missing>> ofRole = CompletableFuture.completedFuture(List.of());
            for (String namespace : role.neededIn(namespaces)) {
                ofRole = ofRole.thenCombine(
                        PermissionReview.missing(cluster, role.permissions(), namespace), ClusterCheck::concat);
            }
            all = all.thenCombine(
                    ofRole,
                    (before, lacks) ->
                            lacks.isEmpty() ? before : concat(before, List.of(new MissingPermissions(role, lacks))));
        }
        return all;
    }

    private static <T> List<T> concat(List<T> some, List<T> more) {
        List<T> all = new ArrayList<>(some);
        all.addAll(more);
        return List.copyOf(all);
    }
}
