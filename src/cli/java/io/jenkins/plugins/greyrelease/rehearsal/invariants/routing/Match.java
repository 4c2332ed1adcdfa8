package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;

import java.util.List;
import java.util.Map;

/**
 * One way in which a request can select a rule.
 *
 * @param listener where requests arrive; only matches with the same listener compete
 * @param rank the match with the lexicographically highest rank wins, before age and order are compared
 */
record Match(String listener, List<Condition> conditions, int[] rank, Rule rule) {

    boolean accepts(Map<String, String> request) {
        for (Condition condition : conditions) {
            if (!condition.test().test(request.get(condition.attribute()))) {
                return false;
            }
        }
        return true;
    }
}
