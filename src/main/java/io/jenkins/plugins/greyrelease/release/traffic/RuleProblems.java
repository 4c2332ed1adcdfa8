package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the problems within one route that prevent the requested traffic split. Each message includes a fix. */
final class RuleProblems {
    private final RuleRoute route;
    private final Route original;
    private final Division division;
    private final Set<String> problems = new LinkedHashSet<>();

    RuleProblems(RuleRoute route, Division division) {
        this.route = route;
        this.original = route.original();
        this.division = division;
    }

    List<String> all() {
        limits();
        options();
        for (JsonNode rule : route.appRules()) {
            weights(rule);
            conditions(rule);
            if (division.mirror() > 0) {
                mirror(rule);
            }
        }
        return List.copyOf(problems);
    }

    private void add(String problem) {
        problems.add(route.name() + " " + problem);
    }

    private void limits() {
        int rules = route.size(division);
        if (rules > RuleRoute.MAX_RULES && !original.form().isInOrder()) {
            add("would have " + rules + " rules with those of 'match' and 'users', and a route has at most "
                    + RuleRoute.MAX_RULES + ". Leave them out, or split the route");
        }
    }

    private void options() {
        boolean isGrpc = route.kind().equals(Kind.GRPC_ROUTE);
        boolean byQuery = division.match().stream().anyMatch(RequestMatch::isQuery);
        if (byQuery && isGrpc) {
            add("cannot match a query parameter, because gRPC calls have none. Let 'match' name a header, or name only"
                    + " the other routes in 'routes'");
        } else if (byQuery && division.users().isPresent() && !original.form().isInOrder()) {
            add("would send users to their version even where 'match' finds its query parameter: gateways prefer a"
                    + " rule with a header. Let 'match' name a header or a cookie, or leave 'users' out");
        }
        if (division.users().filter(UserShare::isInBody).isPresent()) {
            add("cannot tell users by the body of their requests, only proxies with rules in a ConfigMap can. Name"
                    + " that alone in 'routes', or let 'users' name a header or a cookie");
        }
        if (division.users().filter(UserShare::isHashed).isPresent()) {
            add("cannot hash the ids of users, as ids: 'text' needs it, only proxies with rules in a ConfigMap can."
                    + " Name that alone in 'routes', or let 'users' name ids that end in digits and leave 'ids' out");
        }
        if (division.mirror() > 0 && isGrpc) {
            add("would copy requests for 'mirror', and no Gateway tells whether it does so for GRPCRoutes; leave"
                    + " 'mirror' out, or name the other routes: routes: ['HTTPRoute/NAME']");
        }
    }

    private void weights(JsonNode rule) {
        route.otherReleaseIn(rule)
                .ifPresent(release -> add("has a rule that leads to this app and to another app, and release " + release
                        + " of the other app has divided it. Wait until that release has ended"));
        long scale = RouteRules.scale(original, rule);
        if (route.appRefs(rule).stream().anyMatch(ref -> original.weight(rule, ref) * scale < RouteRules.SCALE)) {
            add("has a rule whose weights differ too much to divide the app's weight into tenths of a percent. Make"
                    + " all weights of the rule 1000 or less");
        }
    }

    private void conditions(JsonNode rule) {
        for (RouteRules.Apart apart : ApartRequests.of(division)) {
            boolean collides = JsonTrees.items(original.matches(rule))
                    .flatMap(match -> original.form().conditions(match).stream())
                    .anyMatch(apart.match()::hasSameName);
            if (collides) {
                add("already has a condition on " + apart.match().describe() + " in a rule for this app, and a rule"
                        + " can have only one condition on it. Let 'match' and 'users' name another header");
            }
        }
    }

    private void mirror(JsonNode rule) {
        if (rule.has("mirror")) {
            add("copies requests already, by the field 'mirror', and Istio takes no second copy beside that; make it"
                    + " an item of 'mirrors', or leave 'mirror' out of the release");
        }
        List<String> others = RouteConflicts.otherBackends(route, rule);
        if (!others.isEmpty()) {
            add("has a rule that also leads to " + String.join(", ", others)
                    + ", and 'mirror' would copy those requests to this app too. Leave 'mirror' out");
        }
    }
}
