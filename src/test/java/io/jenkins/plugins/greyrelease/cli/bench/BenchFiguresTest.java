package io.jenkins.plugins.greyrelease.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BenchFiguresTest {
    private final BenchFigures figures = new BenchFigures(List.of("release", "rolling update"));

    @Test
    void cellShowsTheMedianAndRange() {
        LongStream.of(900, 140, 120, 160, 130)
                .forEach(millis -> figures.column("a", "release").time("first pod", Duration.ofMillis(millis)));
        LongStream.of(20, 40)
                .forEach(millis -> figures.column("a", "rolling update").time("first pod", Duration.ofMillis(millis)));
        assertThat(figures.table())
                .containsExactly(
                        List.of("cluster", "measured", "release", "rolling update"),
                        List.of("a", "first pod", "0.14 s (0.12–0.90)", "0.03 s (0.02–0.04)"));
    }

    @Test
    void equalRunsShowNoRangeAndClustersHaveSeparateRows() {
        figures.column("a", "release").count("writes", 23);
        figures.column("b", "rolling update").count("writes", 1);
        figures.column("a", "release").count("writes", 23);
        assertThat(figures.table().subList(1, 3))
                .containsExactly(List.of("a", "writes", "23", ""), List.of("b", "writes", "", "1"));
    }
}
