import io.jenkins.plugins.greyrelease.cli.Grey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Runs many grey commands at the same time in one JVM. A JVM for each would cost minutes and gigabytes.
 *
 * <p>Usage: {@code java -cp target/grey.jar testbed/GreyCommands.java FILE}. Each line of the file has a path and the
 * arguments of a command, separated by tabs. The output goes to PATH.log, and the exit code to PATH.exit.
 */
final class GreyCommands {
    private GreyCommands() {}

    public static void main(String[] args) throws IOException {
        for (String line : Files.readAllLines(Path.of(args[0]))) {
            String[] fields = line.split("\t");
            new Thread(() -> run(fields[0], Arrays.copyOfRange(fields, 1, fields.length))).start();
        }
    }

    private static void run(String path, String[] arguments) {
        try (PrintWriter log = new PrintWriter(Files.newBufferedWriter(Path.of(path + ".log")), true)) {
            int exitCode = Grey.run(log, log, arguments);
            log.flush();
            Files.writeString(Path.of(path + ".exit"), Integer.toString(exitCode));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
