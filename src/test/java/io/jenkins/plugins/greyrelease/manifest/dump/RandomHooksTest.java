package io.jenkins.plugins.greyrelease.manifest.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs generated hooks with real shells, and checks the invariants of the package. To run more scenarios, set
 * {@code -Dgrey.hookSeeds=500}.
 *
 * <p>The test does not depend on the machine's speed: {@code sleep N} returns only after a hanging command has created
 * the file {@code elapsed-N}. A hook that waits for any other time never ends.
 */
@EnabledOnOs(OS.LINUX)
class RandomHooksTest {
    private static final int CHECK_SECONDS = 700;
    private static final int TIMEOUT = 900;
    private static final List<String> PIECES = List.of(
            "",
            " ",
            "'",
            "\"",
            "\\",
            "\n",
            "\t",
            "*",
            "$HOME",
            "$(touch x)",
            "`touch x`",
            ";",
            "&",
            "-n",
            "#",
            "%s",
            "a");

    private static final String PROBE = """
            case $(cat state) in
              healthy) echo noise; exit 0 ;;
              missing) exit 127 ;;
              forbidden) exit 126 ;;
              failing) exit 1 ;;
              hanging) trap '' TERM; : >elapsed-%d; sleep 600 ;;
            esac""".formatted(CHECK_SECONDS);

    private static final String DUMP = """
            case $(cat behaviour) in
              short) echo evidence; echo remark >&2 ;;
              failing) echo evidence; exit 3 ;;
              endless) exec yes evidence ;;
              noisy) echo evidence; yes | head -c 3000000 >&2 ;;
              stubborn) trap '' XFSZ TERM; yes evidence; : >elapsed-%1$d; sleep 600 ;;
              hanging) echo evidence; : >elapsed-%1$d; sleep 600 ;;
            esac""".formatted(TIMEOUT - 1);

    @TempDir
    private Path dir;

    static IntStream seeds() {
        int first = Integer.getInteger("grey.firstHookSeed", 0);
        return IntStream.range(first, first + Integer.getInteger("grey.hookSeeds", 18));
    }

    static <T> T any(Random random, List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    static List<String> words(Random random) {
        return IntStream.range(0, random.nextInt(12))
                .mapToObj(word -> IntStream.range(0, random.nextInt(4))
                        .mapToObj(piece -> any(random, PIECES))
                        .collect(Collectors.joining()))
                .toList();
    }

    @ParameterizedTest(name = "-Dgrey.firstHookSeed={0}")
    @MethodSource("seeds")
    void restartsKeepAllInvariants(int seed) throws IOException, InterruptedException {
        Random random = new Random(seed * 7919L);
        LocalContainer local = new LocalContainer(dir, LocalContainer.SHELLS.get(seed % LocalContainer.SHELLS.size()));
        local.script("sleep", "until [ -e elapsed-$1 ] || [ ! -d \"$PWD\" ]; do sleep 0.05; done");
        local.script("probe-app", PROBE);
        local.script("dump-app", "for word; do printf '%s|' \"$word\"; done >dump-arguments\n" + DUMP);
        local.script("own-hook", "for word; do printf '%s|' \"$word\"; done; echo \"$_file\"; exit 7");
        local.environment.put("_file", "unchanged");
        List<String> words = words(random);
        int keep = random.nextInt(1, 4);
        // The first name is a prefix of the second, and both containers share the directory.
        List<Container> containers =
                List.of(hooked(local, "cart", words, keep, true), hooked(local, "cart-2", words, keep, false));
        int[] failures = new int[2];
        for (int restart = 0; restart < 8; restart++) {
            int index = random.nextInt(4) / 3;
            String state = any(random, List.of("healthy", "missing", "forbidden", "failing", "failing", "hanging"));
            String behaviour = any(random, List.of("short", "failing", "endless", "noisy", "stubborn", "hanging"));
            String scenario = "seed " + seed + ", restart " + restart + ": " + state + ", " + behaviour;
            Files.writeString(local.root.resolve("state"), state);
            Files.writeString(local.root.resolve("behaviour"), behaviour);
            Files.deleteIfExists(local.root.resolve("elapsed-" + CHECK_SECONDS));
            Files.deleteIfExists(local.root.resolve("elapsed-" + (TIMEOUT - 1)));
            List<Path> before = local.files(".dump");

            LocalContainer.Result result = local.preStop(containers.get(index));

            String printed = words.stream().map(word -> word + "|").collect(Collectors.joining());
            assertThat(result)
                    .as(scenario)
                    .isEqualTo(
                            index == 0
                                    ? new LocalContainer.Result(7, printed + "unchanged\n")
                                    : new LocalContainer.Result(0, ""));
            List<Path> added = new ArrayList<>(local.files(".dump"));
            added.removeAll(before);
            boolean isUnhealthy = state.equals("failing") || state.equals("hanging");
            assertThat(added).as(scenario).hasSize(isUnhealthy ? 1 : 0);
            if (isUnhealthy) {
                failures[index]++;
                assertThat(local.root.resolve("dump-arguments"))
                        .as(scenario)
                        .content()
                        .isEqualTo(printed);
                assertDump(added.get(0), behaviour, scenario);
            }
            assertLimits(local, "cart.", Math.min(keep, failures[0]), scenario);
            assertLimits(local, "cart-2.", Math.min(keep, failures[1]), scenario);
        }
    }

    private static Container hooked(LocalContainer local, String name, List<String> words, int keep, boolean hasHook) {
        ContainerBuilder container = new ContainerBuilder()
                .withName(name)
                .withNewLivenessProbe()
                .withTimeoutSeconds(CHECK_SECONDS)
                .withNewExec()
                .withCommand("probe-app")
                .endExec()
                .endLivenessProbe();
        if (hasHook) {
            container
                    .withNewLifecycle()
                    .withNewPreStop()
                    .withNewExec()
                    .withCommand(command("own-hook", words))
                    .endExec()
                    .endPreStop()
                    .endLifecycle();
        }
        return local.hooked(
                container.build(),
                Map.of("command", command("dump-app", words), "timeout", TIMEOUT + "s", "maxSize", 1, "keep", keep));
    }

    static List<String> command(String program, List<String> words) {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(words);
        return command;
    }

    private static void assertDump(Path dump, String behaviour, String scenario) throws IOException {
        String log = Files.readString(Path.of(dump.toString().replace(".dump", ".log")));
        assertThat(Files.readString(dump).lines().findFirst()).as(scenario).contains("evidence");
        assertThat(log.contains("cut at the size limit"))
                .as(scenario)
                .isEqualTo(List.of("endless", "stubborn").contains(behaviour));
        assertThat(log.contains("stopped at the time limit"))
                .as(scenario)
                .isEqualTo(List.of("hanging", "stubborn").contains(behaviour));
        assertThat(log.contains("ended with status 0."))
                .as(scenario)
                .isEqualTo(List.of("short", "noisy").contains(behaviour));
    }

    private static void assertLimits(LocalContainer local, String prefix, int dumps, String scenario)
            throws IOException {
        List<Path> own = local.files("").stream()
                .filter(each -> each.getFileName().toString().startsWith(prefix))
                .toList();
        assertThat(own).as(scenario).hasSize(2 * dumps);
        assertThat(own.stream().mapToLong(each -> each.toFile().length()).sum())
                .as(scenario)
                .isLessThanOrEqualTo(new DumpLimits(1, dumps).bytes());
    }
}
