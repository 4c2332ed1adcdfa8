package io.jenkins.plugins.greyrelease.pipeline.steps;

import static io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.step;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.jenkins.plugins.greyrelease.pipeline.spi.AssumedValue;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.Type;
import io.jenkins.plugins.greyrelease.pipeline.spi.JsonArray;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** Steps that read and write JSON and YAML. */
final class DataSteps {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private DataSteps() {}

    static List<StepHandler> all() {
        return List.of(
                SimpleStep.of(
                        reading("readJSON").optional("returnPojo", Type.BOOLEAN),
                        (context, args) -> parse(context, args, DataSteps::json)),
                SimpleStep.of(
                        reading("readProperties")
                                .optional("defaults", Type.MAP)
                                .optional("interpolate", Type.BOOLEAN)
                                .optional("charset", Type.STRING),
                        DataSteps::properties),
                SimpleStep.of(
                        step("readMavenPom")
                                .optional("file", Type.STRING)
                                .needsNode()
                                .flow(),
                        (context, args) -> MavenPom.read(FileSteps.read(context, args.text("file", "pom.xml")))),
                SimpleStep.of(reading("readYaml"), (context, args) -> parse(context, args, DataSteps::yaml)),
                SimpleStep.of(
                        step("writeJSON")
                                .optional("file", Type.STRING)
                                .required("json", Type.ANY)
                                .optional("pretty", Type.INTEGER)
                                .optional("returnText", Type.BOOLEAN)
                                .needsNode()
                                .flow(),
                        (context, args) -> write(JSON, "json", context, args)),
                SimpleStep.of(
                        step("writeYaml")
                                .optional("file", Type.STRING)
                                .required("data", Type.ANY)
                                .optional("overwrite", Type.BOOLEAN)
                                .optional("returnText", Type.BOOLEAN)
                                .needsNode()
                                .flow(),
                        (context, args) -> write(YAML, "data", context, args)));
    }

    private static CallSpec reading(String name) {
        return step(name)
                .optional("file", Type.STRING)
                .optional("text", Type.STRING)
                .needsNode()
                .flow();
    }

    /** Parses the input. Returns the document if there is only one, or a list if there are several. */
    private static Object parse(StepContext context, CallArguments args, Function<String, List<Object>> reader) {
        String source = args.text("file", "the text");
        String text = args.text("text").orElseGet(() -> FileSteps.read(context, args.text("file", "")));
        if ((text.isBlank() && context.build().mayHaveMoreFiles())
                || context.build().isAssumedText(text)) {
            // The real input is unknown, because it comes from a job variable or from a command that was not run.
            AssumedValue unknown = AssumedValue.of(args.text("file", "data"));
            context.build().assumedText(unknown.toString());
            return unknown;
        }
        try {
            List<Object> all = reader.apply(text);
            return all.size() == 1 ? all.get(0) : all.isEmpty() ? null : all;
        } catch (UncheckedIOException | YAMLException e) {
            throw new StepFailure(
                    "cannot read " + source + ": "
                            + e.getMessage().lines().findFirst().orElse(""),
                    e);
        }
    }

    /**
     * Runs {@code readProperties}. The order of precedence is {@code text}, then {@code file}, then {@code defaults}.
     */
    private static Object properties(StepContext context, CallArguments args) {
        Map<String, Object> all = new LinkedHashMap<>();
        if (args.values().get("defaults") instanceof Map<?, ?> defaults) {
            defaults.forEach((name, value) -> all.put(String.valueOf(name), value));
        }
        args.text("file").ifPresent(file -> add(all, FileSteps.read(context, file)));
        args.text("text").ifPresent(text -> add(all, text));
        return all;
    }

    private static void add(Map<String, Object> all, String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new StepFailure("cannot read properties: " + e.getMessage(), e);
        }
        properties.stringPropertyNames().stream().sorted().forEach(name -> all.put(name, properties.getProperty(name)));
    }

    private static List<Object> json(String text) {
        try (MappingIterator<Object> documents = JSON.readerFor(Object.class).readValues(text)) {
            return documents.readAll().stream().map(JsonArray::value).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Parses YAML with the same library and settings as the Jenkins step. Values are therefore converted as in Jenkins:
     * for example, {@code 1.10} becomes 1.1.
     */
    private static List<Object> yaml(String text) {
        List<Object> all = new ArrayList<>();
        new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(text).forEach(all::add);
        return all;
    }

    private static String text(ObjectMapper mapper, Object value) throws JsonProcessingException {
        return value instanceof AssumedValue
                ? value.toString()
                : mapper.writer()
                        .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                        .writeValueAsString(value);
    }

    private static Object write(ObjectMapper mapper, String parameter, StepContext context, CallArguments args) {
        try {
            String text = text(mapper, args.values().get(parameter));
            if (args.values().get(parameter) instanceof AssumedValue) {
                context.build().assumedText(text);
            }
            if (args.flag("returnText", false)) {
                return text;
            }
            String path = context.path(args.text("file", ""));
            context.build().workspace().write(path, text);
            return null;
        } catch (JsonProcessingException e) {
            throw new StepFailure("cannot write " + parameter + ": " + e.getOriginalMessage(), e);
        }
    }
}
