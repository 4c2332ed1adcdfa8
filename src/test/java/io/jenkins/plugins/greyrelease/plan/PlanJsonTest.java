package io.jenkins.plugins.greyrelease.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanJsonTest {

    private static Plan plan(Spread spread, Integer... pods) {
        Map<String, Integer> desired = new LinkedHashMap<>();
        for (Integer each : pods) {
            desired.put("c" + desired.size(), each);
        }
        List<BatchSize> batches = List.of(BatchSize.parse(1), BatchSize.parse("40%"), BatchSize.parse("rest"));
        return Plan.of(
                new PlanRequest(
                        "cart", "shop", List.copyOf(desired.keySet()), batches, spread, 1, false, "a \"policy\"\n"),
                desired);
    }

    @Property(tries = 100)
    void planSurvivesARoundTrip(
            @ForAll Spread spread, @ForAll @Size(min = 1, max = 4) List<@IntRange(max = 50) Integer> pods) {
        Plan plan = plan(spread, pods.toArray(Integer[]::new));
        assertThat(PlanJson.read("plan.json", PlanJson.write(plan))).isEqualTo(plan);
    }

    /**
     * Neither the format nor the hash may change. Users store plan files, and releases in progress have the plan's hash
     * in their labels.
     */
    @ParameterizedTest
    @CsvSource({
        "sequence, 7193e136d0d6af3e7e3bb3e56f4462f914a665c8c02fc5c357ded2a4f628a425",
        "even, dd5aada29a6ffc775113435abb200e761b26712fd4c8b71bae18ff5a3ff8e89e",
        "fill, 4d2a18fd7d81a84e2ffca11f585eda42444dfa8b4a081b4f5b0a11b58f3418bc"
    })
    void storedPlanKeepsItsHashAndFormat(String spread, String hash) throws IOException {
        String stored;
        try (InputStream file = PlanJsonTest.class.getResourceAsStream("kept-" + spread + ".json")) {
            stored = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
        Plan plan = PlanJson.read("plan.json", stored);
        assertThat(plan.hash()).isEqualTo(hash);
        assertThat(PlanJson.write(plan)).isEqualTo(stored);
    }

    @Test
    void wholeClusterHasOneWaveAndKeepsThePlanHash() {
        for (Spread spread : Spread.values()) {
            Plan batched = plan(spread, 10);
            Plan whole = Plan.of(batched.request(), batched.desired(), Set.of("c0"));
            assertThat(whole.waves()).containsExactly(new Wave(1, 1, List.of(new Wave.Target("c0", 0, 10))));
            assertThat(whole.resized(Map.of("c0", 20), List.of(), Map.of("c0", 1))
                            .waves())
                    .hasSize(1);
            assertThat(whole.hash()).isEqualTo(batched.hash());
            assertThat(PlanJson.read("plan.json", PlanJson.write(whole))).isEqualTo(whole);
        }
    }

    @Test
    void rejectsAnEditedPlan() {
        String json = PlanJson.write(plan(Spread.SEQUENCE, 10));
        assertThatThrownBy(() -> PlanJson.read("plan.json", json.replace("\"to\" : 5", "\"to\" : 9")))
                .isInstanceOf(BadArgumentsException.class)
                .hasMessageContaining("was modified after it was saved");
        assertThatThrownBy(() -> PlanJson.read("plan.json", json.replace("\"shop\"", "\"other\"")))
                .hasMessageContaining("was modified after it was saved");
    }

    @Test
    void planResizedDuringItsReleaseCannotBeWritten() {
        Plan plan = plan(Spread.SEQUENCE, 10);
        Plan resized = plan.resized(Map.of("c0", 20), plan.waves().subList(0, 2), Map.of());
        assertThatThrownBy(() -> PlanJson.write(resized))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("pod counts were changed during the release");
        Plan anew = plan.resized(Map.of("c0", 20), List.of(), Map.of());
        assertThat(PlanJson.read("plan.json", PlanJson.write(anew))).isEqualTo(anew);
    }

    @Test
    void rejectsInvalidPlanFiles() {
        for (String wrong : List.of("", "{", "[]", "null", "{\"kind\": \"x\"}", "{\"kindd\": 1}", "3")) {
            assertThatThrownBy(() -> PlanJson.read("plan.json", wrong))
                    .isInstanceOf(BadArgumentsException.class)
                    .hasMessageContaining("plan.json")
                    .hasMessageMatching("(?s).*(not a valid plan file|not a plan file written by grey).*");
        }
        String json = PlanJson.write(plan(Spread.SEQUENCE, 10));
        assertThatThrownBy(() -> PlanJson.read("plan.json", json.replace("\"sequence\"", "\"all\"")))
                .hasMessageContaining("not a valid plan file");
        assertThatThrownBy(() -> PlanJson.read("plan.json", json.replace("\"rest\"", "\"0\"")))
                .hasMessageContaining("0 is not a valid batch size");
    }
}
