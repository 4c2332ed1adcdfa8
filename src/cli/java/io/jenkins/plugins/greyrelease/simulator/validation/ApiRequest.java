package io.jenkins.plugins.greyrelease.simulator.validation;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;

/** One call to the server: who wants to do what to which object. Builds the refusals, in the real server's words. */
public record ApiRequest(String cluster, String who, String verb, Kind<?> kind, String namespace, String name) {

    /** The same call with the name the server chose. */
    public ApiRequest named(String newName) {
        return new ApiRequest(cluster, who, verb, kind, namespace, newName);
    }

    /** The same call for all namespaces. */
    public ApiRequest everywhere() {
        return new ApiRequest(cluster, who, verb, kind, null, name);
    }

    /** {@code deployments.apps "cart"}. */
    String resource() {
        String resource = kind.plural() + (kind.group().isEmpty() ? "" : "." + kind.group());
        return name == null ? resource : resource + " \"" + name + "\"";
    }

    public KubeException notFound() {
        return refuse(Reason.NOT_FOUND, 404, resource() + " not found");
    }

    public KubeException alreadyExists() {
        return refuse(Reason.ALREADY_EXISTS, 409, resource() + " already exists");
    }

    public KubeException conflict(String why) {
        return refuse(Reason.CONFLICT, 409, "Operation cannot be fulfilled on " + resource() + ": " + why);
    }

    public KubeException stale() {
        return conflict("the object has been modified; please apply your changes to the latest version and try again");
    }

    public KubeException invalid(String why) {
        return refuse(Reason.INVALID, 422, kind.kind() + " \"" + name + "\" is invalid: " + why);
    }

    public KubeException badRequest(String why) {
        return refuse(Reason.INVALID, 400, why);
    }

    public KubeException forbidden(String why) {
        return refuse(Reason.FORBIDDEN, 403, resource() + " is forbidden: " + why);
    }

    public KubeException overQuota(String why) {
        return refuse(Reason.QUOTA, 403, resource() + " is forbidden: " + why);
    }

    public KubeException refuse(Reason reason, int status, String answer) {
        return new KubeException(cluster, doing(), reason, status, answer);
    }

    /** {@code update deployment/cart in shop}. */
    String doing() {
        String target = name == null ? kind.plural() : kind.named(name);
        return verb + " " + target + (kind.namespaced() && namespace != null ? " in " + namespace : "");
    }
}
