package io.jenkins.plugins.greyrelease.step.node;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The labels that nodes should have.
 *
 * @param source the name of the file, or {@code CMDB}
 * @param rows in the order of the table; rows for the same node never disagree
 * @param notes messages for the log about lines that were skipped
 */
record NodeTable(String source, List<Row> rows, List<String> notes) {
    private static final Pattern JSON = Pattern.compile("\\s*+([\\[{]|//|/\\*)");
    private static final Pattern MARKUP = Pattern.compile("(?i)\\s*+<(!|\\?xml|html|head|meta|table)");
    private static final Pattern CODE_FENCE = Pattern.compile("\\s*+```");

    NodeTable {
        rows = List.copyOf(rows);
        notes = List.copyOf(notes);
    }

    /**
     * One node.
     *
     * @param number among the nodes of the table, from 1
     * @param cluster empty: the one cluster that has a node of this name
     * @param labels with their values; an empty value removes the label
     */
    record Row(int number, int line, String node, String cluster, Map<String, String> labels) {
        Row {
            labels = Map.copyOf(labels);
        }

        boolean appliesTo(String otherCluster) {
            return cluster.isEmpty() || canonical(cluster).equals(canonical(otherCluster));
        }

        String describe() {
            return node + (cluster.isEmpty() ? "" : " in " + cluster);
        }
    }

    /**
     * The form in which names of nodes and clusters are compared. No two of them differ only in case, in the width of
     * their characters or in a final period, so these differences never select the wrong one.
     */
    static String canonical(String name) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return plain.endsWith(".") ? plain.substring(0, plain.length() - 1) : plain;
    }

    /**
     * Reads CSV with a header, or JSON: a list of objects, or an object with one such list.
     *
     * @param columns labels by columns; none: each column is a label
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    static NodeTable read(String source, String text, Map<String, String> columns) {
        NodeTableBuilder table = new NodeTableBuilder(source, columns);
        if (CODE_FENCE.matcher(text).lookingAt()) {
            table.problem(": is wrapped in a Markdown code fence. Delete the lines with ```");
        } else if (MARKUP.matcher(text).lookingAt()) {
            table.problem(": is HTML or XML, such as a login page or an Excel export. Provide CSV or JSON");
        } else if (JSON.matcher(text).lookingAt()) {
            JsonNodeTable.read(text, table);
        } else {
            CsvNodeTable.read(text, table);
        }
        return table.build();
    }
}
