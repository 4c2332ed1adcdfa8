package io.jenkins.plugins.greyrelease.pipeline.groovy;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.pipeline.spi.Position;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourcePlacesTest {

    private static StackTraceElement at(String file, int line) {
        return new StackTraceElement("C", "m", file, line);
    }

    @Test
    void encodesTheColumnInTheLineNumber() {
        assertThat(SourcePlaces.encode(3, 7)).isEqualTo(7340035);
        assertThat(SourcePlaces.encode(-1, 7)).isEqualTo(-1);
    }

    @Test
    void findsTheInnermostPositionInARegisteredSource() {
        SourcePlaces places = new SourcePlaces();
        places.show("WorkflowScript", "Jenkinsfile");

        assertThat(places.innermost(List.of(
                        at("Thread.java", 5),
                        at("WorkflowScript", -1),
                        at("WorkflowScript", SourcePlaces.encode(3, 7)),
                        at("WorkflowScript", SourcePlaces.encode(1, 1)))))
                .contains(new Position("Jenkinsfile", 3, 7));
        assertThat(places.innermost(List.of(at("Other", 3)))).isEmpty();
    }

    @Test
    void capsTheColumnOfAVeryLongLine() {
        SourcePlaces places = new SourcePlaces();
        places.show("f", "f");

        assertThat(places.innermost(List.of(at("f", SourcePlaces.encode(9, 5000)))))
                .contains(new Position("f", 9, 2047));
    }
}
