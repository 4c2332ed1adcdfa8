package io.jenkins.plugins.greyrelease.cli.bench;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures {@code grey run} as users run it, with a new process for each release. */
final class CommandBench {
    /** In POSIX, the second line printed by {@code times} is the CPU time of the shell's children. */
    private static final String TIMED = "\"$@\"; code=$?; times; exit $code";

    private static final Pattern USED = Pattern.compile("(\\d+)m([\\d.]+)s");

    private final BenchGround ground;
    private final ReleaseBench.Setting setting;
    private final BenchApps apps;
    private final String main;
    private final List<String> where;

    /**
     * The cost of one command.
     *
     * @param first the time from its start to the first new pod
     * @param firstCpu the CPU time until that pod
     * @param cpu the total CPU time, including checks
     */
    record Cost(Duration first, Duration firstCpu, Duration cpu) {}

    /**
     * Creates a benchmark for one cluster.
     *
     * @param main the main class
     * @param where the options that select the cluster
     */
    CommandBench(BenchGround ground, ReleaseBench.Setting setting, String main, List<String> where) {
        this.ground = ground;
        this.setting = setting;
        this.apps = new BenchApps(ground, setting.namespace(), setting.oldImage());
        this.main = main;
        this.where = where;
    }

    /** Measures one release. */
    Cost release(int pods) {
        List<String> names = apps.create(1, pods);
        try (PodStarts starts = watch(names.get(0))) {
            Duration from = ground.scheduler().elapsed();
            Process process = start(run(names.get(0), "true"));
            CompletableFuture<Duration> firstCpu = starts.first().thenApply(at -> used(process));
            String said = said(process);
            return new Cost(ground.await(starts.first()).minus(from), ground.await(firstCpu), used(said));
        } finally {
            apps.delete(names);
        }
    }

    /**
     * Returns the CPU time of a command that only reads one app, which is the startup cost of the JVM and the client.
     */
    Duration reading() {
        List<String> names = apps.create(1, 1);
        try {
            return used(said(start(List.of("status", "--app", setting.namespace() + "/" + names.get(0)))));
        } finally {
            apps.delete(names);
        }
    }

    /** Kills a command during its first check, and returns the time from the restart to the next new pod. */
    Duration afterCrash(int pods) {
        List<String> names = apps.create(1, pods);
        try {
            crash(names.get(0));
            try (PodStarts starts = watch(names.get(0))) {
                Duration from = ground.scheduler().elapsed();
                said(start(run(names.get(0), "true")));
                return ground.await(starts.first()).minus(from);
            }
        } finally {
            apps.delete(names);
        }
    }

    private void crash(String app) {
        try (PodStarts starts = watch(app)) {
            Process process = start(run(app, "echo checking; sleep 600"));
            try (var said = process.inputReader(StandardCharsets.UTF_8)) {
                String line = said.readLine();
                while (line != null && !line.endsWith("checking")) {
                    line = said.readLine();
                }
            } catch (IOException e) {
                throw new UncheckedIOException("read what the command says", e);
            } finally {
                List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                        .toList();
                all.forEach(ProcessHandle::destroyForcibly);
                ground.await(Futures.all(all.stream().map(ProcessHandle::onExit).toList()));
            }
            ground.await(starts.first());
        }
    }

    private PodStarts watch(String app) {
        return ground.await(PodStarts.of(ground.cluster(), setting.namespace(), app, ground.scheduler()));
    }

    private List<String> run(String app, String check) {
        List<String> words = new ArrayList<>(List.of("run", "--app", setting.namespace() + "/" + app));
        words.addAll(List.of("--image", setting.newImage(), "--batches", setting.batches(), "--check", check, "--yes"));
        return words;
    }

    private Process start(List<String> words) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", TIMED, "sh"));
        command.add(ProcessHandle.current().info().command().orElse("java"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(each -> !each.startsWith("-XX:ArchiveClassesAtExit"))
                .forEach(command::add);
        // The same JVM options that the grey script uses for a release.
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Dsun.reflect.inflationThreshold=2147483647"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        command.addAll(words);
        command.addAll(where);
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException("start " + String.join(" ", command), e);
        }
    }

    private String said(Process process) {
        try {
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = ground.await(process.onExit()).exitValue();
            if (code != ExitCodes.OK) {
                throw new IllegalStateException("grey ended with exit code " + code + ":\n" + said);
            }
            return said;
        } catch (IOException e) {
            throw new UncheckedIOException("read what the command says", e);
        }
    }

    /** Returns the CPU time used so far by the shell's descendants. */
    private static Duration used(Process shell) {
        return shell.descendants()
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration used(String said) {
        List<MatchResult> all = USED.matcher(said).results().toList();
        return all.subList(all.size() - 2, all.size()).stream()
                .map(each -> Duration.ofMinutes(Long.parseLong(each.group(1)))
                        .plusMillis(Math.round(Double.parseDouble(each.group(2)) * 1000)))
                .reduce(Duration.ZERO, Duration::plus);
    }
}
