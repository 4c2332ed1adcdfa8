package io.jenkins.plugins.greyrelease.cli.live;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Problems of clusters, each said once: forty clusters often have the same one. */
public final class AlikeProblems {
    private static final Pattern OF_CLUSTER = Pattern.compile("cluster ([^ :]+): (.*)", Pattern.DOTALL);

    private AlikeProblems() {}

    /** The same for problems that stand on lines of their own. */
    static String joined(String problems) {
        return String.join("\n", joined(problems.lines().toList()));
    }

    /** {@code clusters gd9-a, gd9-b: no answer} instead of one problem for each; others stay as they are. */
    public static List<String> joined(List<String> problems) {
        Map<String, List<String>> clusters = new LinkedHashMap<>();
        for (String problem : problems) {
            Matcher matcher = OF_CLUSTER.matcher(problem);
            if (matcher.matches()) {
                clusters.computeIfAbsent(matcher.group(2), none -> new ArrayList<>())
                        .add(matcher.group(1));
            } else {
                clusters.put(problem, List.of());
            }
        }
        return clusters.entrySet().stream()
                .map(each -> switch (each.getValue().size()) {
                    case 0 -> each.getKey();
                    case 1 -> "cluster " + each.getValue().get(0) + ": " + each.getKey();
                    default -> "clusters " + String.join(", ", each.getValue()) + ": " + each.getKey();
                })
                .toList();
    }
}
