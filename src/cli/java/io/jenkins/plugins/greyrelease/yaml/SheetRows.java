package io.jenkins.plugins.greyrelease.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rows of a table as people type them and as spreadsheets save them: with commas, semicolons or tabs, with fields in
 * quotes (RFC 4180), with any line ends, with empty columns and rows at the end. Rows that are empty and comments,
 * which begin with {@code #}, are left out.
 *
 * @param separator what stands between fields
 */
public record SheetRows(char separator, List<Row> rows) {
    private static final char QUOTE = '"';
    private static final String COMMENT = "#";
    /** Spreadsheets with semicolons or tabs may hold commas in numbers and texts, so that these come first. */
    private static final char[] SEPARATORS = {'\t', ';', ','};

    public SheetRows {
        rows = List.copyOf(rows);
    }

    /**
     * One row.
     *
     * @param line where it begins, counted from 1
     * @param fields without blanks around them and without empty ones at the end; at least one
     */
    public record Row(int line, List<String> fields) {
        public Row {
            fields = List.copyOf(fields);
        }
    }

    /**
     * Reads a table.
     *
     * @throws IllegalArgumentException if a quote is not closed; the message begins with the number of the line
     */
    public static SheetRows of(String text) {
        char separator = SheetReader.declaredSeparator(text).orElseGet(() -> separator(text));
        SheetReader reader = new SheetReader(text, separator);
        List<Row> rows = new ArrayList<>();
        for (Optional<SheetReader.Row> row = reader.next(); row.isPresent(); row = reader.next()) {
            if (!row.get().isComment()) {
                rows.add(new Row(row.get().line(), row.get().filled()));
            }
        }
        return new SheetRows(separator, rows);
    }

    private static char separator(String text) {
        for (String line : (Iterable<String>) text.lines()::iterator) {
            if (!isComment(line) && !line.replaceAll("[\\s,;\"]", "").isEmpty()) {
                String unquoted = line.replaceAll("\"[^\"]*\"", "");
                for (char separator : SEPARATORS) {
                    if (unquoted.indexOf(separator) >= 0) {
                        return separator;
                    }
                }
                return ',';
            }
        }
        return ',';
    }

    private static boolean isComment(String line) {
        return line.strip().startsWith(COMMENT) || line.strip().startsWith(QUOTE + COMMENT);
    }
}
