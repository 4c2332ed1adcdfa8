package io.jenkins.plugins.greyrelease.step.environment;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds and rewrites the names of Services in text.
 *
 * @param namespace the environment's namespace
 * @param services the names of the Services of the base and the branch
 */
record ServiceNames(String base, String namespace, Set<String> services) {

    private static final Pattern HOST = Pattern.compile("\\w[\\w.-]*+");
    private static final Pattern STATEFUL_POD = Pattern.compile(".*-\\d+");

    /** The start of a URL's host, or a setting such as {@code DB_HOST=} or {@code "server": "}. */
    private static final Pattern BEFORE_HOST = Pattern.compile(
            "(?i)(//|@|(host|addr|url|uri|server|endpoint|upstream|backend|broker)[\\w.-]*+[\"']?+[:=\\s]++[\"'\\[]*+)\\z");

    /** A port, or a namespace that a variable supplies. */
    private static final Pattern AFTER_HOST = Pattern.compile(":(\\d{2,5}(?![\\w.])|[$%{])|(?<=\\.)[$%{]");

    private static final int CONTEXT_LENGTH = 60;

    /**
     * One occurrence of a Service's name.
     *
     * @param end the index after the Service's name
     * @param isAddress false if the word merely equals the name
     */
    record Mention(String service, int end, Form form, boolean isAddress) {}

    enum Form {
        /** Resolved in the caller's namespace, such as {@code cart}. */
        LOCAL,
        /** A pod in the caller's namespace, such as {@code db-0.db}. */
        LOCAL_POD,
        /** Followed by the base's name, such as {@code cart.shop.svc}. */
        IN_BASE
    }

    /** @param key the name of the variable or the key that has this value */
    List<Mention> find(String key, String text) {
        List<Mention> found = new ArrayList<>();
        for (Matcher host = HOST.matcher(text); host.find(); ) {
            List<String> labels = List.of(host.group().toLowerCase(Locale.ROOT).split("\\."));
            int start = host.start();
            int end = host.end();
            qualified(labels, 0, start)
                    .or(() -> qualified(labels, 1, start))
                    .or(() -> local(labels, start, () -> isAddress(key, text, start, end)))
                    .ifPresent(found::add);
        }
        return found;
    }

    /** Requires a pod's name or {@code svc} in longer names, so that {@code com.acme.cart.shop} is not a match. */
    private Optional<Mention> qualified(List<String> labels, int at, int start) {
        if (labels.size() < at + 2 || !services.contains(labels.get(at))) {
            return Optional.empty();
        }
        boolean isHost = labels.size() > at + 2
                ? labels.get(at + 2).equals("svc")
                : at == 0 || STATEFUL_POD.matcher(labels.get(0)).matches();
        String in = labels.get(at + 1);
        return isHost && (in.equals(base) || in.equals(namespace))
                ? Optional.of(mention(labels, at, start, in.equals(base) ? Form.IN_BASE : Form.LOCAL, true))
                : Optional.empty();
    }

    private Optional<Mention> local(List<String> labels, int start, BooleanSupplier isAddress) {
        if (labels.size() == 1 && services.contains(labels.get(0))) {
            return Optional.of(mention(labels, 0, start, Form.LOCAL, isAddress.getAsBoolean()));
        }
        return labels.size() == 2
                        && services.contains(labels.get(1))
                        && STATEFUL_POD.matcher(labels.get(0)).matches()
                ? Optional.of(mention(labels, 1, start, Form.LOCAL_POD, true))
                : Optional.empty();
    }

    private static Mention mention(List<String> labels, int at, int start, Form form, boolean isAddress) {
        return new Mention(
                labels.get(at),
                start + String.join(".", labels.subList(0, at + 1)).length(),
                form,
                isAddress);
    }

    private static boolean isAddress(String key, String text, int start, int end) {
        String before = start < CONTEXT_LENGTH
                ? key + "=" + text.substring(0, start)
                : text.substring(start - CONTEXT_LENGTH, start);
        return BEFORE_HOST.matcher(before).find()
                || AFTER_HOST
                        .matcher(text)
                        .region(end, text.length())
                        .useTransparentBounds(true)
                        .lookingAt();
    }

    /**
     * Points the names of the environment's own Services to the environment. The pods of a shared Service get the
     * base's name, because an ExternalName Service has no DNS records for pods.
     */
    String rewritten(String text, Set<String> own) {
        StringBuilder result = new StringBuilder();
        int done = 0;
        for (Mention each : find("", text)) {
            result.append(text, done, each.end());
            done = each.end();
            if (each.form() == Form.IN_BASE && own.contains(each.service())) {
                result.append('.').append(namespace);
                done += 1 + base.length();
            } else if (each.form() == Form.LOCAL_POD && !own.contains(each.service()) && !text.startsWith(".", done)) {
                result.append('.').append(base).append(".svc");
            }
        }
        return result.append(text, done, text.length()).toString();
    }
}
