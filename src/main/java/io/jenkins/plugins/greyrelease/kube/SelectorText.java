package io.jenkins.plugins.greyrelease.kube;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses label selectors in the string syntax of query parameters and {@code kubectl}. */
public final class SelectorText {
    private static final Pattern SET = Pattern.compile("(\\S+)\\s+(in|notin)\\s*\\(([^)]*)\\)");
    private static final Pattern EQUAL = Pattern.compile("([^\\s=!]+)\\s*(==|=|!=)\\s*(\\S*)");
    private static final Pattern EXISTS = Pattern.compile("(!?)\\s*([^\\s=!()]+)");

    private SelectorText() {}

    /**
     * Parses a selector such as {@code app=cart,tier in (a, b),!old}.
     *
     * @throws IllegalArgumentException if the text is not a valid selector
     */
    public static LabelSelector parse(String text) {
        if (text == null || text.isBlank()) {
            return Selector.EVERYTHING;
        }
        LabelSelectorBuilder selector = new LabelSelectorBuilder();
        // a comma inside parentheses separates values, not terms
        for (String term : text.split(",(?![^(]*\\))")) {
            add(selector, term.strip());
        }
        return selector.build();
    }

    private static void add(LabelSelectorBuilder selector, String term) {
        Matcher set = SET.matcher(term);
        Matcher equal = EQUAL.matcher(term);
        Matcher exists = EXISTS.matcher(term);
        if (set.matches()) {
            List<String> values = Arrays.stream(set.group(3).split(",", -1))
                    .map(String::strip)
                    .toList();
            expression(selector, set.group(1), set.group(2).equals("in") ? "In" : "NotIn", values);
        } else if (equal.matches()) {
            expression(selector, equal.group(1), equal.group(2).equals("!=") ? "NotIn" : "In", List.of(equal.group(3)));
        } else if (exists.matches()) {
            expression(selector, exists.group(2), exists.group(1).isEmpty() ? "Exists" : "DoesNotExist", List.of());
        } else {
            throw new IllegalArgumentException("unable to parse requirement: '" + term + "'");
        }
    }

    private static void expression(LabelSelectorBuilder selector, String key, String operator, List<String> values) {
        selector.addNewMatchExpression()
                .withKey(key)
                .withOperator(operator)
                .withValues(values)
                .endMatchExpression();
    }
}
