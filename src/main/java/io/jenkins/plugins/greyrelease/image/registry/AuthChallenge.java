package io.jenkins.plugins.greyrelease.image.registry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A registry's authentication challenge, from its {@code WWW-Authenticate} header (RFC 9110, 11.6.1).
 *
 * @param bearer true if a token must be fetched first; false for Basic authentication
 * @param realm the URL of the token server; empty for Basic authentication
 * @param service the token server's name for the registry; may be empty
 */
record AuthChallenge(boolean bearer, String realm, String service) {
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|([^\\s,]+))");

    /** Selects a challenge: Bearer if it is offered, otherwise Basic; empty if neither is offered. */
    static Optional<AuthChallenge> of(List<String> headers) {
        boolean basic = false;
        for (String header : headers) {
            String lowerCase = header.strip().toLowerCase(Locale.ROOT);
            if (lowerCase.startsWith("bearer ")) {
                Map<String, String> parameters = parameters(header);
                String realm = parameters.getOrDefault("realm", "");
                if (!realm.isEmpty()) {
                    return Optional.of(new AuthChallenge(true, realm, parameters.getOrDefault("service", "")));
                }
            }
            basic |= lowerCase.startsWith("basic");
        }
        return basic ? Optional.of(new AuthChallenge(false, "", "")) : Optional.empty();
    }

    private static Map<String, String> parameters(String header) {
        Map<String, String> found = new LinkedHashMap<>();
        Matcher each = PARAMETER.matcher(header);
        while (each.find()) {
            String value = each.group(2) == null
                    ? each.group(3)
                    : each.group(2).replace("\\\"", "\"").replace("\\\\", "\\");
            found.put(each.group(1).toLowerCase(Locale.ROOT), value);
        }
        return found;
    }
}
