package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the rule that a request selects among all routes of a namespace. */
public final class RoutingTable {
    /** Separates a parent from the name of one of its listeners. A route for the parent serves all of its listeners. */
    static final String SECTION = ", listener ";

    /** The listener of matches that no request can reach. */
    static final String UNREACHABLE = "";

    private final List<Match> byPrecedence = new ArrayList<>();
    private final Map<String, List<Match>> byListener = new HashMap<>();

    public RoutingTable(Collection<ParsedRoute> routes) {
        routes.stream()
                .sorted(Comparator.comparing(ParsedRoute::order))
                .forEach(route -> byPrecedence.addAll(route.matches()));
        // The sort is stable, so ties go to the older route and then to the earlier rule.
        byPrecedence.sort((first, second) -> Arrays.compare(second.rank(), first.rank()));
    }

    /** Returns empty if no rule matches. */
    public Optional<Rule> select(SampleRequest request) {
        for (Match match : matches(request.listener())) {
            if (match.accepts(request.attributes())) {
                return Optional.of(match.rule());
            }
        }
        return Optional.empty();
    }

    Set<String> listeners() {
        Set<String> listeners = new TreeSet<>();
        byPrecedence.forEach(match -> listeners.add(match.listener()));
        listeners.remove(UNREACHABLE);
        return listeners;
    }

    List<Match> matches(String listener) {
        return byListener.computeIfAbsent(listener, key -> byPrecedence.stream()
                .filter(match -> listener.equals(match.listener()) || listener.startsWith(match.listener() + SECTION))
                .toList());
    }
}
