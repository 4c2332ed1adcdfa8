package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import jenkins.model.CauseOfInterruption;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterruptionCausesTest {
    private static final class Described extends CauseOfInterruption {
        private static final long serialVersionUID = 1L;

        private final String description;

        Described(String description) {
            this.description = description;
        }

        @Override
        public String getShortDescription() {
            return description;
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "Timeout has been exceeded | a timeout",
                "Failed in branch two | the failure of parallel branch 'two'",
                "Superseded by #8 | the newer build #8",
                "nothing depends on this check any more | the enclosing step",
                "Agent was removed | Jenkins (Agent was removed)"
            })
    void aCauseIsANounAfterStoppedByAndUnchangedAsASentence(String description, String noun) {
        List<CauseOfInterruption> causes = List.of(new Described(description));

        assertThat(InterruptionCauses.words(causes, "unknown")).isEqualTo(noun);
        assertThat(InterruptionCauses.sentence(causes, "unknown")).isEqualTo(description);
    }
}
