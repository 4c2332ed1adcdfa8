package io.jenkins.plugins.greyrelease.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import groovy.util.Eval;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.JenkinsBinding;
import io.jenkins.plugins.greyrelease.jenkins.step.JenkinsBinding.Syntax;
import io.jenkins.plugins.greyrelease.pipeline.plugin.GreySteps;
import io.jenkins.plugins.greyrelease.pipeline.plugin.StepHost;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import io.jenkins.plugins.greyrelease.pipeline.spi.UsageError;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.step.PipelineValues;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that each step class matches its {@link StepSpec}, and that a rehearsal accepts the same calls as Jenkins. */
class StepBindingTest {
    /** Valid arguments for each step that requires arguments. */
    private static final Map<String, String> VALID =
            """
            buildBaseImage type: 'java', definition: 'images/java', tag: '1'
            buildImage app: 'cart', type: 'java', artifact: 'cart.jar', tag: '1'
            harborSync image: 'r.example/shop/cart:2', to: 'nh'
            metricGate metric: 'errors'
            logGate pattern: 'ERROR'
            jiraChange project: 'CHG', summary: 'Release', transition: 'Done'
            manualApproval message: 'Continue?'
            canaryBatch app: 'cart', image: 'r.example/shop/cart:2', batches: [1, 'rest']
            blueGreen app: 'cart', image: 'r.example/shop/cart:2'
            releaseGroup name: 'checkout', stages: [[[app: 'cart', image: 'r.example/shop/cart:2']]], batches: [1, 'rest']
            trafficShift weight: 10
            rollback app: 'cart'
            hpaPolicy app: 'cart', min: 2, max: 20, cpu: '60%'
            pdbGuard app: 'cart'
            nodeMaintenance cluster: 'gd9-a', nodes: 'n1'
            rebalance cluster: 'gd9-a'
            dumpOnFailure app: 'cart'
            testEnvironment cluster: 'a', base: 'shop', images: [cart: 'cart:2'], keep: '1h'
            isolatePod app: 'cart', pod: 'worst'
            freezeOverride app: 'cart', reason: 'INC-42'
            clusterFailover from: 'gd9-a', to: 'nh-a', namespaces: 'shop'
            podExec app: 'cart', command: 'ps'
            """.lines().map(line -> line.split(" ", 2)).collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));

    /** The test passes each of these values to every parameter. */
    private static final String VALUES = "[null, '', ' ', 'a', '10', '5m', '25%', 'true', 10, 0.5, 5000000000, true,"
            + " [], ['a'], [1, 'rest'], [null], [:], [a: 'b'], [1: 'b'], [a: [1: 'b']], [a: [[1: 'b']]]]";

    /** One way to write a call. The variable {@code map} holds the valid arguments. */
    private record Call(String text, Syntax syntax, List<?> arguments) {}

    static Stream<String> steps() {
        return StepCatalog.all().stream().map(StepSpec::name);
    }

    /** Returns only one step of each kind to save time, because every call has to be compiled. */
    static Stream<String> kindsOfSteps() {
        Map<List<Boolean>, String> kinds = new LinkedHashMap<>();
        for (StepSpec spec : StepCatalog.all()) {
            if (VALID.containsKey(spec.name())) {
                kinds.putIfAbsent(
                        List.of(
                                spec.sole().isPresent(),
                                spec.hasOptionalSole(),
                                spec.parameters().size() == 1,
                                spec.takesBlock(),
                                spec.needsBlock()),
                        spec.name());
            }
        }
        return kinds.values().stream();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void theClassHasTheParametersOfTheSpec(String name) throws Exception {
        StepSpec spec = spec(name);
        JenkinsBinding jenkins = new JenkinsBinding(spec);
        assertThat(jenkins.names()).containsExactlyInAnyOrderElementsOf(spec.names());
        // With any type other than Object, Jenkins would convert the values, and a Declarative Pipeline would reject a
        // number for a string parameter.
        assertThat(jenkins.parameterTypes()).containsOnly(Object.class);
        for (String parameter : spec.names()) {
            GreyStep step = jenkins.invokeStep(List.of(Map.of(parameter, "value")), spec.needsBlock())
                    .orElseThrow();
            assertThat(step.spec()).isEqualTo(spec);
            assertThat(step.arguments()).isEqualTo(Map.of(parameter, "value"));
            assertThat(jenkins.get(step, parameter)).isEqualTo("value");
        }
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aFormCreatesTheStepWithItsArguments(String name) throws Exception {
        JenkinsBinding jenkins = new JenkinsBinding(spec(name));
        assertThat(jenkins.submit(valid(name))).isExactlyInstanceOf(jenkins.type());
        assertThat(jenkins.submit(valid(name)).arguments()).isEqualTo(valid(name));
        assertThat(jenkins.submit(Map.of()).arguments()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void anUnnamedArgumentIsTheSoleParameter(String name) throws Exception {
        StepSpec spec = spec(name);
        JenkinsBinding jenkins = new JenkinsBinding(spec);
        assertThat(jenkins.invokeStep(List.of("value"), spec.needsBlock()).map(GreyStep::arguments))
                .isEqualTo(spec.sole().map(sole -> Map.of(sole, "value")));
        assertThat(jenkins.validates(Syntax.CONSTANT, Set.of()))
                .isEqualTo(spec.sole().isPresent());
    }

    /**
     * The Declarative validator can require only one parameter: the one that receives the argument if a call has a
     * single unnamed argument. The values of other required parameters can come from the job's defaults.
     */
    @ParameterizedTest
    @MethodSource("steps")
    void declarativeRequiresOnlyARequiredSoleParameter(String name) throws Exception {
        StepSpec spec = spec(name);
        assertThat(new JenkinsBinding(spec).validates(Syntax.NAMED, Set.of()))
                .isEqualTo(spec.sole().isEmpty() || spec.hasOptionalSole());
    }

    @ParameterizedTest
    @MethodSource("steps")
    void blockIsAllowedOrRequiredAccordingToTheSpec(String name) throws Exception {
        StepSpec spec = spec(name);
        JenkinsBinding jenkins = new JenkinsBinding(spec);
        assertThat(jenkins.invokeStep(List.of(valid(name)), true).isPresent()).isEqualTo(spec.takesBlock());
        assertThat(jenkins.invokeStep(List.of(valid(name)), false).isEmpty()).isEqualTo(spec.needsBlock());
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aRehearsalAndJenkinsAcceptTheSameValues(String name) throws Exception {
        StepSpec spec = spec(name);
        JenkinsBinding jenkins = new JenkinsBinding(spec);
        Map<String, Object> valid = valid(name);
        assertThat(accepted(spec, valid)).as("the arguments in VALID").isPresent();
        List<?> values = (List<?>) Eval.me(VALUES);
        Map<String, Map<String, Object>> expected = new HashMap<>();
        for (String parameter : spec.names()) {
            for (int i = 0; i < values.size(); i++) {
                Map<String, Object> arguments = new LinkedHashMap<>(valid);
                arguments.put(parameter, values.get(i));
                String key = parameter + " " + i;
                jenkins.invokeStep(List.of(arguments), spec.needsBlock())
                        .flatMap(step -> accepted(spec, step.arguments()))
                        .ifPresent(bound -> expected.put(key, bound));
            }
        }
        Map<String, Map<String, Object>> rehearsed = new HashMap<>();
        PipelineRig rehearsal = new PipelineRig();
        rehearsal.step(callSpec(spec), (context, given, body) -> {
            accepted(spec, given).ifPresent(bound -> rehearsed.put(rehearsal.log.get(rehearsal.log.size() - 1), bound));
            context.succeed(null);
        });
        rehearsal.run("""
                def values = %s
                for (parameter in '%s'.tokenize()) {
                  for (int i = 0; i < values.size(); i++) {
                    echo "$parameter $i"
                    try { %s([%s] + [(parameter): values[i]]) %s } catch (IllegalArgumentException e) { }
                  }
                }
                """.formatted(
                VALUES, String.join(" ", spec.names()), name, VALID.getOrDefault(name, ":"), block(spec.needsBlock())));
        assertThat(rehearsal.failure()).isEmpty();
        assertThat(rehearsed).isNotEmpty().containsExactlyInAnyOrderEntriesOf(expected);
    }

    @ParameterizedTest
    @MethodSource("kindsOfSteps")
    void aRehearsalAndJenkinsAcceptTheSameSyntax(String name) throws Exception {
        StepSpec spec = spec(name);
        JenkinsBinding jenkins = new JenkinsBinding(spec);
        for (Call call : calls(name)) {
            boolean named = call.syntax() == Syntax.NAMED && !call.arguments().isEmpty();
            Set<?> names = named ? ((Map<?, ?>) call.arguments().get(0)).keySet() : Set.of();
            for (boolean block : List.of(false, true)) {
                String text = name + "(" + call.text() + ")" + block(block);
                Optional<Map<String, Object>> bound =
                        jenkins.invokeStep(call.arguments(), block).flatMap(step -> accepted(spec, step.arguments()));
                assertThat(rehearse(spec, text)).as(text).isEqualTo(bound);
                if (block == spec.needsBlock()) {
                    assertThat(rehearse(spec, declarative("", text)))
                            .as("Declarative: " + text)
                            .isEqualTo(bound.filter(any -> jenkins.validates(call.syntax(), names)));
                }
            }
        }
    }

    @Test
    void invalidDeclarativeCallIsReportedEvenInASkippedStage() {
        Map<String, String> problems = Map.of(
                "pdbGuard(map)",
                        "pdbGuard: a Declarative Pipeline requires the parameter names of a step to be literals",
                "canaryBatch('cart') { }",
                        "canaryBatch: a Declarative Pipeline requires the parameter names of a step to be literals",
                "logGate(measure: '1m')", "logGate: parameter 'pattern' is missing",
                "logGate('x', measure: '1m')", "logGate: a call with several arguments must name each argument");
        problems.forEach((call, problem) -> assertThatThrownBy(() -> new PipelineRig()
                        .step(callSpec(spec(call.split("\\(")[0])), (context, given, body) -> context.succeed(null))
                        .run("def map = [:]\n" + declarative("when { expression { false } }", call)))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(problem));
    }

    @Test
    void argumentsCanBeSpread() {
        String call = "pdbGuard(app: 'a', *: map, clusters: [*'x,y'.split(','), ['z'][0]], fix: true)";
        assertThat(rehearse(spec("pdbGuard"), call))
                .contains(Map.of("app", "cart", "clusters", List.of("x", "y", "z"), "fix", true));
    }

    private static List<Call> calls(String name) {
        String text = VALID.get(name);
        Map<String, Object> valid = valid(name);
        Object first = valid.values().iterator().next();
        Map<String, Object> misspelled = new LinkedHashMap<>(valid);
        misspelled.put("unknown", null);
        return List.of(
                new Call("", Syntax.NAMED, List.of()),
                new Call(text, Syntax.NAMED, List.of(valid)),
                new Call("[" + text + "]", Syntax.NAMED, List.of(valid)),
                new Call(text + ", unknown: null", Syntax.NAMED, List.of(misspelled)),
                new Call("*: map", Syntax.COMPUTED_NAME, List.of(valid)),
                new Call("map", Syntax.EXPRESSION, List.of(valid)),
                new Call("map.values()[0]", Syntax.EXPRESSION, List.of(first)),
                new Call(
                        first instanceof String ? "'" + first + "'" : first.toString(),
                        Syntax.CONSTANT,
                        List.of(first)),
                new Call("null", Syntax.CONSTANT, Arrays.asList((Object) null)),
                new Call("'a', " + text, Syntax.POSITIONAL, List.of(valid, "a")));
    }

    private static String block(boolean present) {
        return present ? " { echo 'check' }" : "";
    }

    private static String declarative(String when, String call) {
        return "pipeline { agent none\n stages { stage('a') { %s\n steps { %s } } } }".formatted(when, call);
    }

    /** The arguments that the step gets in a rehearsal; empty if the call is rejected. */
    private static Optional<Map<String, Object>> rehearse(StepSpec spec, String script) {
        List<Map<String, Object>> received = new ArrayList<>();
        try {
            new PipelineRig()
                    .step(callSpec(spec), (context, given, body) -> {
                        received.add(given);
                        context.succeed(null);
                    })
                    .run("def map = [" + VALID.get(spec.name()) + "]\n" + script);
        } catch (UsageError e) {
            assertThat(e).hasMessageContaining(spec.name() + ": ");
        }
        return received.stream().findFirst().flatMap(given -> accepted(spec, given));
    }

    /**
     * Returns the arguments, omitting values that count as unset. The result is empty if the step rejects the
     * arguments.
     */
    private static Optional<Map<String, Object>> accepted(StepSpec spec, Map<String, Object> given) {
        try {
            StepCatalog.check(spec, given);
        } catch (BadArgumentsException e) {
            return Optional.empty();
        }
        Map<String, Object> plain = new HashMap<>();
        given.forEach((name, value) -> plain.put(name, PipelineValues.of(value)));
        plain.entrySet()
                .removeIf(each -> each.getValue() instanceof String text
                        && text.isBlank()
                        && !RollbackArgs.isRelease(spec.name(), each.getKey()));
        plain.replaceAll((name, value) -> value instanceof String text ? text.strip() : value);
        return Optional.of(plain);
    }

    private static CallSpec callSpec(StepSpec spec) {
        StepHost.Factory unused = (step, context, body) -> {
            throw new AssertionError("this test must not start a step");
        };
        return GreySteps.addTo(StepRegistry.empty(), unused)
                .find(spec.name())
                .orElseThrow()
                .spec();
    }

    private static Map<String, Object> valid(String name) {
        Map<String, Object> valid = new LinkedHashMap<>();
        ((Map<?, ?>) Eval.me("[" + VALID.getOrDefault(name, ":") + "]"))
                .forEach((key, value) -> valid.put(key.toString(), value));
        return valid;
    }

    private static StepSpec spec(String name) {
        return StepCatalog.named(name).orElseThrow();
    }
}
