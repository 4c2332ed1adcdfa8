package io.jenkins.plugins.greyrelease.kube;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An RBAC permission on a kind, and the reason why it is needed.
 *
 * @param resource the kind's plural name, optionally with a subresource, such as {@code pods/eviction}
 * @param verbs one or more RBAC verbs, in display order
 * @param acceptsUpdate whether {@code update} is accepted in place of {@code patch}; see {@link Cluster#update}
 * @param reason the text that follows "needed" in a message, such as {@code to count pods}
 */
public record RbacPermission(Kind<?> kind, String resource, List<String> verbs, boolean acceptsUpdate, String reason) {
    private static final String PATCH = "patch";
    static final String UPDATE = "update";

    public RbacPermission {
        verbs = List.copyOf(verbs);
    }

    /** @param verbs space-separated RBAC verbs */
    static RbacPermission to(String verbs, Kind<?> kind, String reason) {
        return new RbacPermission(kind, kind.plural(), List.of(verbs.split(" ")), false, reason);
    }

    /**
     * Creates a permission for objects that are changed with {@link Cluster#update}, which needs the {@code patch}
     * verb. The {@code update} verb is accepted too, because the roles from older plugin versions grant that verb
     * instead.
     */
    static RbacPermission toChange(String verbs, Kind<?> kind, String reason) {
        return new RbacPermission(kind, kind.plural(), List.of(verbs.split(" ")), true, reason);
    }

    /** The permission that lets a release apply objects of this kind, and undo that. */
    public static RbacPermission toApply(Kind<?> kind) {
        // A rollback never deletes these kinds.
        boolean deletes = kind.everywhere()
                && !List.of(Kind.PVC, Kind.JOB, Kind.STATEFUL_SET, Kind.DAEMON_SET)
                        .contains(kind);
        return toChange(
                "get create patch" + (deletes ? " delete" : ""), kind, "to apply the manifests and roll them back");
    }

    /** The permission that lets a release keep the previous state of the objects that it applies. */
    public static RbacPermission ofJournals() {
        return toChange(
                "get list create patch delete",
                Kind.SECRET,
                "to save the previous state of the objects for a rollback");
    }

    /** The permission that lets a release split traffic with routes of this kind. */
    public static RbacPermission ofRoutes(Kind<?> kind) {
        return toChange("get list watch patch", kind, "to set the weights of the app's routes");
    }

    /**
     * Returns the permission that a release needs for one kind of traffic policy. If the policies attach to a Service,
     * a release copies them. If they attach to a route rule, the release only reads them.
     */
    public static RbacPermission ofPolicies(PolicyKind type) {
        return type.target() == PolicyKind.Target.SERVICE
                ? toChange("list watch create patch delete", type.kind(), "to copy the policies of the app's Services")
                : to("list watch", type.kind(), "to find policies that are attached to a rule of a route");
    }

    /** The permission that lets a release verify that routes in other namespaces may point to its Services. */
    public static RbacPermission ofGrants() {
        return to(
                "list watch", Kind.REFERENCE_GRANT, "to check that a route in another namespace may point to the app");
    }

    /** The permission that lets a release find the DestinationRules beside a VirtualService in another namespace. */
    public static RbacPermission ofDestinationRulesElsewhere() {
        return to("list", Kind.DESTINATION_RULE, "to find policies for the app that the release cannot copy");
    }

    /** @param subresource such as {@code eviction} */
    static RbacPermission to(String verbs, Kind<?> kind, String subresource, String reason) {
        return new RbacPermission(kind, kind.plural() + "/" + subresource, List.of(verbs.split(" ")), false, reason);
    }

    /** Returns the subresource, or an empty string if there is none. */
    String subresource() {
        return resource.equals(kind.plural())
                ? ""
                : resource.substring(kind.plural().length() + 1);
    }

    /**
     * The missing part of a permission.
     *
     * @param verbs the missing verbs
     * @param namespace empty for all namespaces
     */
    public record Missing(RbacPermission right, List<String> verbs, String namespace) {

        public Missing {
            verbs = List.copyOf(verbs);
        }

        /**
         * Returns a message such as {@code missing permission to get, list deployments.apps in namespace shop, needed
         * to create the canary}.
         */
        public String describe() {
            String where = !right.kind.namespaced()
                    ? ""
                    : namespace.isEmpty() ? " in all namespaces" : " in namespace " + namespace;
            String group = right.kind.group().isEmpty() ? "" : "." + right.kind.group();
            return verbs.stream().collect(Collectors.joining(", ", "missing permission to ", " ")) + right.resource
                    + group + where + ", needed " + right.reason;
        }
    }

    /** Whether a verb of this permission is granted, given the verbs that the cluster allows. */
    boolean isGranted(String verb, Predicate<String> allowed) {
        return allowed.test(verb) || acceptsUpdate && verb.equals(PATCH) && allowed.test(UPDATE);
    }

    /** Returns the verbs of this permission that are not in the allowed list. */
    Optional<Missing> lack(List<String> allowed, String namespace) {
        List<String> missing =
                verbs.stream().filter(verb -> !allowed.contains(verb)).toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of(new Missing(this, missing, namespace));
    }
}
