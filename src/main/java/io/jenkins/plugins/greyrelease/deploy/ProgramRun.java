package io.jenkins.plugins.greyrelease.deploy;

import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.LimitedBuffer;
import io.jenkins.plugins.greyrelease.runtime.Machine;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Executes one {@link Programs.Call}. On Unix, {@code supervise.sh} runs the command and enforces the timeout, so the
 * timeout does not depend on this process. Windows has no such supervisor.
 */
public final class ProgramRun {

    /** The time after a call's timeout in which the supervisor kills the program and reports the result. */
    public static final Duration KILL_TIME = Duration.ofSeconds(8);

    private static final Logger LOGGER = Logger.getLogger(ProgramRun.class.getName());
    private static final int MAX_OUTPUT_BYTES = 64 << 20;
    private static final int MAX_ERROR_BYTES = 1 << 20;
    private static final int MAX_QUOTED_BYTES = 1 << 10;

    private final Programs.Call call;
    private final ProgramHost host;
    private final LineStream log;
    private final String directory;
    private final Machine machine;
    private final LimitedBuffer output = new LimitedBuffer(MAX_OUTPUT_BYTES);
    private final LimitedBuffer errors = new LimitedBuffer(MAX_ERROR_BYTES);

    private ProgramRun(Programs.Call call, ProgramHost host, Consumer<String> log, String directory) {
        this.call = call;
        this.host = host;
        this.log = new LineStream(line -> log.accept("| " + line));
        this.directory = directory;
        Map<String, String> variables = new TreeMap<>(call.variables());
        variables.replaceAll((name, value) -> value.replace(Programs.FILES, files()));
        this.machine = host.machine(variables);
    }

    /**
     * Runs the program and blocks until it has ended. {@link Programs#FILES} is also replaced in the call's variables.
     *
     * @param log receives the output of a script
     * @throws IOException if the machine is not available. The program has not started, so the caller can try again
     * @throws DeployException for any other failure
     */
    public static Programs.Exit run(Programs.Call call, ProgramHost host, Consumer<String> log)
            throws IOException, InterruptedException {
        String directory = host.createDirectory();
        try {
            return new ProgramRun(call, host, log, directory).run();
        } finally {
            try {
                host.delete(directory);
            } catch (IOException | InterruptedException e) {
                // The supervisor also deletes the directory.
                LOGGER.log(Level.FINE, e, () -> "Could not delete " + directory);
            }
        }
    }

    private Programs.Exit run() throws IOException, InterruptedException {
        for (Map.Entry<String, String> file : call.files().entrySet()) {
            host.write(files() + "/" + file.getKey(), file.getValue());
        }
        OptionalInt code = machine.isUnix() ? runOnUnix() : runOnWindows();
        if (output.isFull()) {
            throw DeployException.failed("the output of " + call.command().get(0) + " exceeds the limit of 64 MiB");
        }
        return new Programs.Exit(code, output.text(), errors.text());
    }

    /**
     * The launchers of container plugins can pass arguments through another shell, and can merge the error output into
     * the standard output. The command is therefore passed in a file, and all results come back in one stream.
     */
    private OptionalInt runOnUnix() throws IOException, InterruptedException {
        host.write(directory + "/supervise.sh", supervisor());
        host.write(
                directory + "/command.sh",
                call.isScript()
                        ? "exec /bin/sh -e -c " + quoted(call.command().get(0)) + " 2>&1\n"
                        : arguments().stream().map(ProgramRun::quoted).collect(Collectors.joining(" ", "exec ", "\n")));
        String id = Hashes.sha256(directory).substring(0, 16);
        LimitedBuffer launcher = new LimitedBuffer(MAX_QUOTED_BYTES);
        LimitedBuffer status = new LimitedBuffer(MAX_QUOTED_BYTES);
        SectionStream sections = new SectionStream(
                "<" + id + ">",
                List.of(launcher, call.isScript() ? log : output, errors, status, OutputStream.nullOutputStream()));
        OptionalInt exit = start(
                List.of("sh", directory + "/supervise.sh", Long.toString(deadline()), id),
                sections,
                launcher,
                call.timeout().plus(KILL_TIME));
        if (sections.isInLastSection()) {
            return status.text().matches("\\d+")
                    ? OptionalInt.of(Integer.parseInt(status.text()))
                    : OptionalInt.empty();
        }
        throw exit.isPresent() && sections.isInFirstSection()
                ? DeployException.failed("the shell could not start the command: "
                        + Printable.line(launcher.text().strip()))
                : DeployException.lost("the shell that supervised the command did not report a result");
    }

    /** Uses the clock of the executing machine, so that a delayed launch cannot run the program after its timeout. */
    private long deadline() throws IOException, InterruptedException {
        String now = query("date", "+%s")
                .filter(line -> line.matches("\\d{1,18}"))
                .findFirst()
                .orElseThrow(() -> new IOException("'date +%s' did not print the time"));
        return Long.parseLong(now) + call.timeout().toSeconds() + 1;
    }

    private OptionalInt runOnWindows() throws IOException, InterruptedException {
        if (call.isScript()) {
            String file = directory + "\\command.cmd";
            host.write(
                    file,
                    ("@echo off\n" + call.command().get(0) + "\nexit /b %ERRORLEVEL%\n").replaceAll("\r?\n", "\r\n"));
            return start(List.of("cmd", "/c", "call", file, "2>&1"), log, errors, call.timeout());
        }
        List<String> command = new ArrayList<>(arguments());
        if (command.stream().anyMatch(argument -> argument.contains("\""))) {
            throw DeployException.failed("on Windows, an argument cannot contain a double quote. Use a values file");
        }
        // Java would search its own PATH instead of the step's, and cmd would interpret the arguments.
        Optional<String> program = query("where", command.get(0) + ".exe").findFirst();
        if (program.isEmpty()) {
            return OptionalInt.of(Programs.NOT_INSTALLED);
        }
        command.set(0, program.get());
        return start(command, output, errors, call.timeout());
    }

    private OptionalInt start(List<String> command, OutputStream out, OutputStream err, Duration timeout) {
        if (!call.isWanted().getAsBoolean()) {
            throw DeployException.failed("the command was not started, because the release no longer needs it");
        }
        try (log) {
            return machine.run(command, out, err, timeout);
        } catch (IOException | InterruptedException | RuntimeException e) {
            // The exception's message is omitted, because a launcher can quote the command in it.
            throw DeployException.lost(
                    "the connection to the command was lost (" + e.getClass().getSimpleName() + ")");
        }
    }

    /** Returns the output of a program that changes nothing, or no lines if the program fails. */
    private Stream<String> query(String... command) throws IOException, InterruptedException {
        LimitedBuffer printed = new LimitedBuffer(MAX_ERROR_BYTES);
        OptionalInt exit =
                machine.run(List.of(command), printed, OutputStream.nullOutputStream(), Programs.START_TIMEOUT);
        return exit.equals(OptionalInt.of(0)) ? printed.text().lines() : Stream.empty();
    }

    private List<String> arguments() {
        return call.command().stream()
                .map(argument -> argument.equals(Programs.FILES) || argument.startsWith("--values=" + Programs.FILES)
                        ? argument.replace(Programs.FILES, files())
                        : argument)
                .toList();
    }

    private String files() {
        return directory + "/files";
    }

    private static String quoted(String argument) {
        return "'" + argument.replace("'", "'\\''") + "'";
    }

    private static String supervisor() throws IOException {
        try (InputStream script = ProgramRun.class.getResourceAsStream("supervise.sh")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8).replace("\r", "");
        }
    }
}
