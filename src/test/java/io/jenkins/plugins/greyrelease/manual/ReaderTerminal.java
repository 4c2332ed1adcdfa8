package io.jenkins.plugins.greyrelease.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jenkins.plugins.greyrelease.cli.BackgroundCommand;
import io.jenkins.plugins.greyrelease.cli.Shell;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs commands of the manual and checks their results. The arguments are passed as printed, except that the reader's
 * own files, URLs and ports are replaced with those of a {@link ReaderFleet}.
 */
final class ReaderTerminal implements AutoCloseable {
    private static final String SIMULATED_KUBECONFIG = "sim.yaml";

    private final Shell shell;
    private ReaderFleet fleet;

    ReaderTerminal(Path dir) {
        shell = new Shell(dir);
    }

    void run(String command) throws Exception {
        assertThat(command.replaceAll(" '[^']*'", ""))
                .as("shell syntax is not interpreted")
                .doesNotContainPattern("[|&;<>$'\"\\\\]");
        List<String> words = Manual.matches("('[^']*'|\\S+)", command).stream()
                .map(word -> word.replace("'", ""))
                .toList();
        List<String> args = words.subList(1, words.size());
        switch (words.get(0)) {
            case "./grey", "grey" -> grey(args);
            case "kubectl" -> kubectl(args);
            // Every command already uses this kubeconfig.
            case "export" -> assertThat(args).containsExactly("KUBECONFIG=" + SIMULATED_KUBECONFIG);
            default -> fail("No test runs '%s'. Run it here, or add it to ManualCommandsTest.RUN_ELSEWHERE", command);
        }
    }

    private void grey(List<String> args) throws Exception {
        switch (args.get(0)) {
            case "rehearse" -> rehearse(args);
            // A different size changes only how long the benchmark takes.
            case "bench" -> succeeds(args.contains("images") ? with(args, "--size", "4") : args);
            case "simulate" -> runsUntil("Ctrl-C", localized(args));
            case "traffic" -> runsUntil(args.contains("--write") ? "published" : "serving", connected(args));
            case "events" -> events(args);
            case "exec" -> exec(args);
            case "images" -> assertThat(succeeds(connected(args))).contains("pay/legacy");
            case "plan" -> succeeds(args.contains("live") ? connected(args) : args);
            case "run" ->
                assertThat(succeeds(connected(args))).contains(args.contains("--dry-run") ? "dry run" : "RELEASED");
            default -> succeeds(connected(args));
        }
    }

    private void rehearse(List<String> args) throws IOException {
        if (args.contains("--help")) {
            succeeds(args);
            return;
        }
        String line = String.join(" ", args);
        boolean isBroken = line.contains("broken-image");
        String end = line.contains("/failover.") ? "1 app had serving pods at all times" : "RELEASED";

        int code = shell.rehearse(args.get(1), args.subList(2, args.size()).toArray(String[]::new));

        assertThat(code).as(line + shell.err()).isEqualTo(isBroken ? ExitCodes.FAILED : ExitCodes.OK);
        assertThat(shell.err()).as(line).isEmpty();
        assertThat(shell.read("trace.txt")).doesNotContain("VIOLATED").contains(isBroken ? "ROLLED_BACK" : end);
    }

    /**
     * The example in the manual selects the pods of version 2.0, so this method releases that version before it runs
     * the example.
     */
    private void exec(List<String> args) throws Exception {
        run("grey run --app shop/cart --image harbor.test.example/shop/cart:2.0 --batches rest --no-check");
        assertThat(succeeds(connected(args))).contains("30 pods");
    }

    private void events(List<String> args) throws Exception {
        boolean isPosted = args.contains("--to");
        BackgroundCommand command = new BackgroundCommand(isPosted ? "gd9-a" : "pod.started", array(connected(args)));
        try {
            if (isPosted) {
                assertThat(fleet().awaitPostedEvent()).contains("pod.started");
            }
        } finally {
            assertThat(command.ctrlC()).as(command.output()).isEqualTo(ExitCodes.OK);
        }
    }

    private void kubectl(List<String> args) throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "kubectl"))),
                "kubectl is not installed");
        List<String> command = new ArrayList<>(List.of("kubectl", "--kubeconfig", fleet().kubeconfig()));
        command.addAll(List.of("--cache-dir", shell.path("cache").toString()));
        command.addAll(args);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(shell.path("kubectl.log").toFile())
                .start();
        try {
            assertThat(process.waitFor(TestTimeout.MINUTES, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroy();
        }
        assertThat(process.exitValue()).as(args + shell.read("kubectl.log")).isZero();
    }

    /** Returns the output of the command. */
    private String succeeds(List<String> args) {
        int code = shell.grey(array(args));
        assertThat(code).as(args + shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.err()).as(args.toString()).isEmpty();
        return shell.out();
    }

    private static void runsUntil(String output, List<String> args) throws Exception {
        BackgroundCommand command = new BackgroundCommand(output, array(args));
        assertThat(command.ctrlC()).as(command.output()).isEqualTo(ExitCodes.OK);
    }

    /**
     * Adds the options for the kubeconfig and the fleet. A reader can omit them, because the reader has set
     * {@code KUBECONFIG} and has a fleet.yaml in the current directory.
     */
    private List<String> connected(List<String> printed) throws IOException {
        String kubeconfig = fleet().kubeconfig();
        List<String> args = new ArrayList<>(localized(printed));
        int options = List.of("freeze", "dumps", "env").contains(printed.get(0)) ? 2 : 1;
        if (printed.contains("--kubeconfig")) {
            args.set(args.indexOf("--kubeconfig") + 1, kubeconfig);
        } else {
            args.addAll(options, List.of("--kubeconfig", kubeconfig));
        }
        if (!printed.contains("--fleet") && !printed.contains("--context")) {
            args.addAll(options, List.of("--fleet", shell.path("fleet.yaml").toString()));
        }
        return args;
    }

    private List<String> localized(List<String> args) {
        return args.stream().map(this::localized).toList();
    }

    private String localized(String word) {
        return switch (word) {
            case "fleet.yaml", "Jenkinsfile", "nodes.csv", "plan.json", "secrets", SIMULATED_KUBECONFIG ->
                shell.path(word).toString();
            case "./smoke-test.sh", "/run/grey/rules.json" ->
                shell.path(Path.of(word).getFileName().toString()).toString();
            // The port that the manual uses may already be taken on this machine.
            case "8790" -> "0";
            default -> word.matches("https?://.*") ? fleet.receiverUrl() : word;
        };
    }

    private ReaderFleet fleet() throws IOException {
        if (fleet == null) {
            fleet = new ReaderFleet(shell);
        }
        return fleet;
    }

    private static List<String> with(List<String> args, String... more) {
        return Stream.concat(args.stream(), Stream.of(more)).toList();
    }

    private static String[] array(List<String> args) {
        return args.toArray(String[]::new);
    }

    @Override
    public void close() {
        if (fleet != null) {
            fleet.close();
        }
    }
}
