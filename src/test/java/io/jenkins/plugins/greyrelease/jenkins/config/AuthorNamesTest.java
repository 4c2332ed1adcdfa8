package io.jenkins.plugins.greyrelease.jenkins.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.plan.Problems;
import org.junit.jupiter.api.Test;

class AuthorNamesTest {
    private final Problems problems = new Problems();

    @Test
    void emailIsMappedIndividuallyOrByDomain() {
        AuthorNames names = AuthorNames.of("@corp.example,\nEve@home.example=ESmith a@corp.example=other", problems);
        assertThat(problems.found()).isEmpty();
        assertThat(names.user("Alice@Corp.example")).contains("alice");
        assertThat(names.user("eve@home.example")).contains("ESmith");
        assertThat(names.user("a@corp.example")).contains("other");
        assertThat(names.user("bob@home.example")).isEmpty();
        assertThat(names.user("@corp.example")).isEmpty();
        assertThat(names.user("bob@evil.example@corp.example")).isEmpty();
        assertThat(AuthorNames.of(null, problems).user("alice@corp.example")).isEmpty();
    }

    @Test
    void invalidMappingsAreReportedAndSkipped() {
        AuthorNames names = AuthorNames.of("corp.example eve= =eve eve@x=e eve@x=f", problems);
        assertThat(problems.found())
                .hasSize(4)
                .first()
                .asString()
                .startsWith("names: 'corp.example'")
                .contains("such as @corp.example");
        assertThat(names.user("eve@x")).contains("e");
    }
}
