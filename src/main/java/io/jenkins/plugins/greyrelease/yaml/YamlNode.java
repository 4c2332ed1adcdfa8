package io.jenkins.plugins.greyrelease.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An uninterpreted node of a YAML or JSON document. An alias resolves to the same instance as its anchor. */
public sealed interface YamlNode {

    /** The line on which the node starts, from 1, or 0 if the node does not come from a file. */
    int line();

    /** The column at which the node starts, from 1. */
    int column();

    /**
     * A string, number, boolean or null. The reader decides which.
     *
     * @param plain whether the scalar is unquoted, so that it may be something other than a string
     * @param tag such as {@code tag:yaml.org,2002:int}, or empty if there is none
     */
    record Scalar(String text, boolean plain, String tag, int line, int column) implements YamlNode {
        static final String TAG = "tag:yaml.org,2002:";

        /** Whether this is a YAML null: {@code key:}, {@code key: ~} or {@code key: null}. */
        public boolean isNull() {
            return tag.equals(TAG + "null")
                    || plain
                            && tag.isEmpty()
                            && List.of("", "~", "null", "Null", "NULL").contains(text);
        }
    }

    /** A list. */
    record Sequence(List<YamlNode> items, int line, int column) implements YamlNode {
        public Sequence {
            items = List.copyOf(items);
        }
    }

    /** Keys with values, in order. Duplicate keys are kept. */
    record Mapping(List<Entry> entries, int line, int column) implements YamlNode {
        public Mapping {
            entries = List.copyOf(entries);
        }

        /**
         * Returns the entries by key, for this project's own files. The mapping's own keys override keys merged with
         * {@code <<}. Among duplicate own keys the first wins, and among merged keys the last.
         */
        Map<String, Entry> byKey() {
            Map<String, Entry> fields = new LinkedHashMap<>();
            for (Entry entry : entries) {
                if (entry.key() instanceof Scalar key) {
                    fields.merge(key.text(), entry, (first, next) -> first.merged() ? next : first);
                }
            }
            return fields;
        }
    }

    /**
     * A key with its value.
     *
     * @param merged whether the entry was merged with {@code <<}
     */
    record Entry(YamlNode key, YamlNode value, boolean merged) {}
}
