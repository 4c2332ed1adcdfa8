package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import java.io.PrintWriter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The option {@code -o json}. With it, standard output receives only JSON, and all text goes to standard error.
 * {@link CommonOptions} redirects the text.
 */
public final class OutputOption {
    private static final String JSON = "json";
    private static final List<String> FORMATS = List.of("text", JSON);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json",
            completionCandidates = Formats.class,
            description = "Output format (default: text). With json, all text goes to stderr.")
    private String format;

    @Option(names = "--json", description = "Same as -o json.")
    private boolean json;

    private PrintWriter stdout;
    private volatile Map<String, ?> result;

    /** The values for shell completion. */
    static final class Formats implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return FORMATS.iterator();
        }
    }

    /** @throws ParameterException if the format is unknown, or contradicts {@code --json} */
    public boolean isJson() {
        if (format != null && !FORMATS.contains(format)) {
            throw new ParameterException(
                    spec.commandLine(), "--output: '" + format + "' is not a valid format. Use text or json");
        }
        if (json && format != null && !format.equals(JSON)) {
            throw new ParameterException(spec.commandLine(), "--json and --output " + format + " cannot be combined");
        }
        return json || JSON.equals(format);
    }

    void setStandardOutput(PrintWriter out) {
        stdout = out;
    }

    /** Prints the requested output to standard output. The caller has formatted it according to {@link #isJson}. */
    public void print(String text) {
        stdout.print(text);
        stdout.flush();
    }

    /** Sets the object that {@code -o json} prints when the command ends. Replaces an earlier result. */
    public void setResult(Map<String, ?> values) {
        result = values;
    }

    /** Prints the result, if there is one, with these additional keys. */
    void printResult(Map<String, Object> common) {
        if (result != null && isJson()) {
            Map<String, Object> all = new LinkedHashMap<>(result);
            all.putAll(common);
            print(ManifestJson.MAPPER.valueToTree(all).toPrettyString() + "\n");
        }
    }
}
