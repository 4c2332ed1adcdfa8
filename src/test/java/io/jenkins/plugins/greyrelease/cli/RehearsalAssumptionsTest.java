package io.jenkins.plugins.greyrelease.cli;

import org.junit.jupiter.params.provider.ValueSource;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A rehearsal names what it assumed, and its verdict does not claim more than it has shown. */
class RehearsalAssumptionsTest {
    @TempDir
    private Path dir;

    private Shell shell;

    @BeforeEach
    void shell() {
        shell = new Shell(dir);
    }

    private int rehearse(String jenkinsfile, String... options) throws IOException {
        return shell.rehearse(shell.file("Jenkinsfile", jenkinsfile), options);
    }

    private String passes(String jenkinsfile, String... options) throws IOException {
        assertThat(rehearse(jenkinsfile, options)).as(() -> shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        return shell.out();
    }

    @Test
    void aLibraryClassIsUsedWhateverItsPackageIsCalled() throws IOException {
        shell.file("lib/src/com/shop/jenkins/Notes.groovy", """
            package com.shop.jenkins
            class Notes {
              enum Level { INFO }
              static void post(script, String text) { script.echo(new Job().name() + new StringBuilder(text).reverse()) }
            }""");
        shell.file("lib/src/com/shop/jenkins/Job.groovy", "package com.shop.jenkins\nclass Job { def name() { 'job:' } }");
        String call = "com.shop.jenkins.Notes.post(this, 'abc')";
        String library = "--library=shop=" + dir.resolve("lib");

        assertThat(passes("@Library('shop') _\n" + call, library)).contains("job:cba");
        assertThat(passes("@Library('shop')\nimport com.shop.jenkins.Notes\nNotes.post(this, Notes.Level.INFO.name())", library))
                .contains("job:OFNI");
        assertThat(passes("@Library('shop') _\n" + call)).contains("the shared library 'shop' is not at hand");
    }

    @ParameterizedTest
    @CsvSource({"canaryBatches,canaryBatch", "manualApprove,manualApproval", "bluegreens2,blueGreen", "rolback,rollback"})
    void aTypoOfOneOfOurStepsIsRejected(String typo, String meant) throws IOException {
        assertThat(rehearse("node { " + typo + " app: 'cart' }")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("no step '" + typo + "'; did you mean '" + meant + "'?");
    }

    @Test
    void stepsOfOtherPluginsWithSimilarNamesAreStillAssumed() throws IOException {
        assertThat(passes("node { nodesByLabel label: 'x'; buildName 'y'; jiraComment body: 'z'; rollbackDb name: 'a' }"))
                .contains("Flow only.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expression { changes() =~ /api/ }",
                "expression { changes() }",
                "expression { true && changes() }",
                "expression { changes() ? true : false }",
                "expression { return !!changes() }",
                "expression { if (changes() =~ /api/) { return true }; false }",
                "equals expected: 'api', actual: changes()",
                "environment name: 'CHANGES', value: 'api'"
            })
    void anAssumedOutputThatSkipsAStageIsNamed(String condition) throws IOException {
        String log = passes("def changes() { sh(script: 'set -eu\\n./changes.sh', returnStdout: true).trim() }\n"
                + "pipeline { agent any\n environment { CHANGES = \"${changes()}\" }\n"
                + " stages { stage('Api') { when { " + condition + " }\n steps { echo 'built' } } } }");

        assertThat(log).contains("skipped due to when conditional", "decided by what the rehearsal assumed: sh './changes.sh'");
    }

    @Test
    void theVerdictQuotesTheLineThatChangesClusters() throws IOException {
        String script = "#!/bin/bash\\nset -e\\n# kubectl delete ns old\\nmake\\nkubectl \\\\\\n  apply -k prod";
        assertThat(passes("node { sh '" + script + "' }")).contains("only assumed: sh 'kubectl apply -k prod'");

        assertThat(passes("node { sh 'kubectl get pods\\nset -e' }")).doesNotContain("what changes clusters");
    }
}
