package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.UserIds;
import io.jenkins.plugins.greyrelease.release.traffic.RequestMatch;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses the {@code traffic} argument. */
final class TrafficArgument {
    static final Parameter<Object> PARAMETER = Parameter.any("traffic", "Traffic")
            .ifAbsent("routes are not changed")
            .help(
                    "Uses the app's HTTPRoutes, GRPCRoutes and Istio VirtualServices to control how much traffic the new version receives. The value 'pods' splits the traffic in proportion to the number"
                            + " of pods. Alternatively, specify a map with these keys: 'weights' (percentage of requests in each batch), 'match' (requests that always reach the new version), 'users' (percentage of users in each batch; user IDs can be decimal, hexadecimal or text), 'mirror' (percentage of requests to copy to the new version) and 'routes' (the routes to change; an Ingress is changed only if it is listed here, as 'Ingress/NAME'). On the command line, write: weights=5 20 100; match=header X-Canary: yes.");

    private static final String ALLOWED =
            "must be 'pods' (split the traffic in proportion to the number of pods), or a map"
                    + " with any of the keys 'weights', 'match', 'users', 'mirror' and 'routes', such as [weights:"
                    + " [5, 20, 100], match: [header: 'X-Canary: yes']]. On the command line, write: weights=5 20 100; match=header X-Canary: yes";
    private static final Pattern ROUTE = Pattern.compile(
            "([A-Z][A-Za-z]{0,62}|(HTTPRoute|GRPCRoute|VirtualService)/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)"
                    + "/[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
    private static final Pattern USERS_BY = Pattern.compile("(header|cookie|body) [!#$%&'*+.^_`|~0-9A-Za-z-]{1,256}");
    private static final Set<String> USERS = Set.of("by", "share", "ids");
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private final ArgumentReader reader;
    private boolean invalid;

    private TrafficArgument(ArgumentReader reader) {
        this.reader = reader;
    }

    /** Returns the traffic policy, or the default policy if the argument is absent or invalid. */
    static TrafficPolicy read(ArgumentReader reader) {
        if (!reader.has(PARAMETER)) {
            return TrafficPolicy.DEFAULT;
        }
        Object value = reader.value(PARAMETER);
        if ("pods".equals(String.valueOf(value).strip())) {
            return TrafficPolicy.of(true, List.of(), List.of());
        }
        TrafficArgument argument = new TrafficArgument(reader);
        TrafficPolicy policy = argument.policy(value instanceof Map<?, ?> map ? map : fields(String.valueOf(value)));
        return argument.invalid ? TrafficPolicy.DEFAULT : policy;
    }

    /** Checks the policy against the step's other arguments. */
    static void checkCombinations(ArgumentReader reader, TrafficPolicy policy, int batches, Capacity capacity) {
        for (List<Integer> shares : List.of(policy.weights(), policy.usersShare())) {
            if (!shares.isEmpty() && shares.size() != batches) {
                reader.misplaced(
                        PARAMETER,
                        "has " + CountText.of(shares.size(), "percentage") + " for " + batches + " "
                                + (batches == 1 ? "batch" : "batches") + ". Specify one percentage for each batch");
            }
        }
        if (policy.isApart() && capacity == Capacity.REPLACE) {
            reader.misplaced(
                    CanaryBatchArgs.CAPACITY,
                    "cannot be combined with the key 'weights' or 'users' in 'traffic', because old pods would be"
                            + " removed while they still receive their share of requests. Remove 'capacity'");
        }
    }

    /** Parses the text syntax, such as {@code weights=5 20 100; match=header X-Canary: yes}. */
    static Map<String, Object> fields(String text) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String part : text.split(";")) {
            String[] pair = part.split("=", 2);
            Object value = pair.length < 2 ? "" : pair[1].strip();
            String name = pair[0].strip();
            fields.put(
                    name,
                    switch (name) {
                        case "match", "mirror" -> value;
                        case "users" -> users(value.toString());
                        default -> List.of(value.toString().split("[ ,]+"));
                    });
        }
        return fields;
    }

    /**
     * Parses a value such as {@code cookie uid 1 10 50}, optionally followed by {@code hexadecimal} or {@code text}.
     */
    private static Object users(String text) {
        List<String> tokens = List.of(text.split("[ ,]+"));
        if (tokens.size() < 2) {
            return text;
        }
        List<String> share = new ArrayList<>(tokens.subList(2, tokens.size()));
        String ids = share.stream()
                .filter(token -> UserIds.of(token).isPresent())
                .findFirst()
                .orElse(UserIds.DECIMAL.word());
        share.remove(ids);
        return Map.of("by", tokens.get(0) + " " + tokens.get(1), "share", share, "ids", ids);
    }

    private TrafficPolicy policy(Map<?, ?> given) {
        if (given.isEmpty()
                || !given.keySet().stream()
                        .allMatch(key -> ArgumentKeys.TRAFFIC.names().contains(String.valueOf(key)))) {
            bad(ALLOWED);
            return TrafficPolicy.DEFAULT;
        }
        List<Integer> weights =
                items(given.get("weights")).stream().map(this::weight).toList();
        for (int i = 1; i < weights.size(); i++) {
            if (weights.get(i) < weights.get(i - 1)) {
                bad("weights must not decrease from one batch to the next");
            }
        }
        List<String> routes = items(given.get("routes")).stream()
                .map(each -> each.toString().strip())
                .toList();
        if (!routes.stream().allMatch(route -> ROUTE.matcher(route).matches())) {
            bad(
                    "each route must have the form KIND/NAME, such as HTTPRoute/cart or ConfigMap/edge-rules."
                            + " An HTTPRoute, GRPCRoute or VirtualService in another namespace has the form KIND/NAMESPACE/NAME");
        }
        Object users = given.get("users");
        UserIds ids = users instanceof Map<?, ?> map ? ids(map) : UserIds.DECIMAL;
        return new TrafficPolicy(
                true,
                routes,
                weights,
                matches(given.get("match")),
                users == null ? "" : usersBy(users),
                ids == UserIds.HEXADECIMAL,
                ids == UserIds.TEXT,
                users == null ? List.of() : usersShare(users),
                given.containsKey("mirror") ? mirror(given.get("mirror")) : 0,
                false,
                "",
                "");
    }

    private int mirror(Object given) {
        OptionalInt tenths = tenths(String.valueOf(given));
        if (tenths.isEmpty() || tenths.getAsInt() == 0 || tenths.getAsInt() % 10 != 0) {
            bad("'mirror' must be a whole-number percentage from 1 to 100, but is " + given);
        }
        return tenths.orElse(0) / 10;
    }

    private int weight(Object given) {
        OptionalInt tenths = tenths(given.toString());
        if (tenths.isEmpty()) {
            bad(given + " is not a valid weight. Use a percentage from 0 to 100 with at most one decimal place");
        }
        return tenths.orElse(0);
    }

    /**
     * Parses a percentage into tenths of a percent. Returns empty unless the percentage is from 0 to 100 and has at
     * most one decimal place.
     */
    static OptionalInt tenths(String text) {
        try {
            BigDecimal percent = new BigDecimal(text.strip().replaceFirst(" ?%$", ""));
            return percent.signum() >= 0 && percent.compareTo(HUNDRED) <= 0
                    ? OptionalInt.of(percent.movePointRight(1).intValueExact())
                    : OptionalInt.empty();
        } catch (ArithmeticException | NumberFormatException e) {
            // The text is not a valid percentage. The caller tells the user which values are allowed.
            return OptionalInt.empty();
        }
    }

    private List<String> matches(Object given) {
        List<String> matches = new ArrayList<>();
        for (Object item : items(given)) {
            Map<?, ?> each = item instanceof Map<?, ?> map ? map : Map.of("", item);
            each.forEach((in, text) -> matches.add((in + " " + text).strip()));
        }
        if (!matches.stream().allMatch(match -> RequestMatch.read(match).isPresent())) {
            bad("each match must have the form " + RequestMatch.FORM);
        }
        return matches;
    }

    private String usersBy(Object users) {
        String by =
                users instanceof Map<?, ?> map ? String.valueOf(map.get("by")).strip() : "";
        if (!USERS_BY.matcher(by).matches() || !USERS.containsAll(((Map<?, ?>) users).keySet())) {
            bad("'users' must have the form [by: 'header X-User-Id', share: [1, 10, 50]]. The key"
                    + " \"by\" specifies the header, cookie or body field that contains the user ID."
                    + " The key \"share\" lists a whole-number percentage for each batch. The optional key"
                    + " \"ids\" is 'decimal' (default), 'hexadecimal' or 'text'");
        }
        return by;
    }

    private UserIds ids(Map<?, ?> users) {
        Object given = users.get("ids");
        Optional<UserIds> ids = given == null ? Optional.of(UserIds.DECIMAL) : UserIds.of(String.valueOf(given));
        if (ids.isEmpty()) {
            bad("users.ids must be 'decimal' (default), 'hexadecimal' or 'text', but is " + given);
        }
        return ids.orElse(UserIds.DECIMAL);
    }

    private List<Integer> usersShare(Object users) {
        List<Integer> shares = new ArrayList<>();
        for (Object item : users instanceof Map<?, ?> map ? items(map.get("share")) : List.of()) {
            int tenths = weight(item);
            if (tenths % 10 != 0 || !shares.isEmpty() && shares.get(shares.size() - 1) > tenths / 10) {
                bad(
                        item
                                + " is not valid in users.share. Use whole-number percentages that do not decrease from one batch to the next");
            }
            shares.add(tenths / 10);
        }
        if (shares.isEmpty()) {
            bad("users.share is required. Specify a percentage of users for each batch");
        }
        return shares;
    }

    private static List<?> items(Object given) {
        return given == null ? List.of() : given instanceof List<?> list ? list : List.of(given);
    }

    private void bad(String problem) {
        reader.bad(PARAMETER, problem);
        invalid = true;
    }
}
