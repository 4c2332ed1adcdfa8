package io.jenkins.plugins.greyrelease.jenkins.step;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VoteFieldTest {

    @Test
    void rejectionCommentIsExtractedFromForm() {
        assertThat(VoteField.submittedComment(
                        "{\"parameter\":{\"name\":\"comment\",\"value\":\"wrong day\"},\"abort\":\"\"}"))
                .isEqualTo("wrong day");
        assertThat(VoteField.submittedComment("{\"parameter\":[{\"name\":\"vote\",\"value\":\"reject\"},"
                        + "{\"name\":\"comment\",\"value\":\"wrong day\"}]}"))
                .isEqualTo("wrong day");
    }

    @Test
    void anAnswerWithoutAFormHasNoComment() {
        assertThat(VoteField.submittedComment(null)).isEmpty();
        assertThat(VoteField.submittedComment("{}")).isEmpty();
        assertThat(VoteField.submittedComment("none")).isEmpty();
    }
}
