package io.jenkins.plugins.greyrelease.cli.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists and downloads files from a pod whose commands run on this machine. */
@EnabledOnOs(OS.LINUX)
class DumpDownloadTest {
    private static final String RUNNING = "{running: {}}";
    private static final String CRASHING = "{waiting: {reason: CrashLoopBackOff}}";

    private final List<String> entered = new ArrayList<>();
    private UnaryOperator<String> transport = UnaryOperator.identity();

    @TempDir
    private Path volume;

    @TempDir
    private Path target;

    private DumpPod pod(String cart, String reader) {
        String mounts = "volumeMounts: [{name: grey-dumps, mountPath: '" + volume + "'}]";
        String yaml = "metadata: {name: cart-1, namespace: shop}\n"
                + "spec: {containers: [{name: proxy}, {name: cart, " + mounts + "}, {name: reader, " + mounts + "}]}\n"
                + "status: {containerStatuses: [{name: proxy, restartCount: 0, state: " + RUNNING + "},"
                + " {name: cart, restartCount: 4, state: " + cart + "}, {name: reader, restartCount: 0, state: "
                + reader + "}]}";
        InvocationHandler calls = (proxy, method, args) ->
                method.getName().equals("name") ? "a" : CompletableFuture.completedFuture(exec((PodCommand) args[0]));
        return new DumpPod(
                (Cluster) Proxy.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, calls),
                new KubernetesSerialization().unmarshal(yaml, Pod.class));
    }

    private PodCommand.Result exec(PodCommand command) throws IOException, InterruptedException {
        entered.add(command.container());
        Process process =
                new ProcessBuilder(command.argv()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new PodCommand.Result(
                process.waitFor(), transport.apply(output), "", output.length() > command.maxOutputBytes());
    }

    private DumpFile dump(int size) throws IOException {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        Files.write(volume.resolve("cart.dump"), bytes);
        return pod(RUNNING, RUNNING).files().join().get(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4 << 20, (9 << 20) + 1})
    void binaryFilesOfAnySizeArriveUnchangedAndOnlyOnce(int size) throws IOException, InterruptedException {
        DumpFile file = dump(size);
        assertThat(DumpDownload.save(file, target)).isTrue();
        assertThat(Files.mismatch(target.resolve("a/cart-1/cart.dump"), volume.resolve("cart.dump")))
                .isEqualTo(-1);
        assertThat(DumpDownload.save(file, target)).isFalse();
    }

    @Test
    void aDifferentFileIsNeverReplaced() throws IOException, InterruptedException {
        DumpDownload.save(dump(10), target);
        DumpFile other = dump(11);
        assertThatThrownBy(() -> DumpDownload.save(other, target))
                .hasMessageContaining("already exists with other content");
        assertThat(target.resolve("a/cart-1/cart.dump")).hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"truncated", "corrupted", "growing"})
    void anIncompleteCopyIsDiscarded(String fault) throws IOException {
        DumpFile file = dump(3000);
        switch (fault) {
            case "truncated" -> transport = text -> text.length() > 100 ? text.substring(77) : text;
            case "corrupted" -> transport = text -> text.length() > 100 ? text.replace('A', 'B') : text;
            default -> dump(4000);
        }
        assertThatThrownBy(() -> DumpDownload.save(file, target))
                .hasMessageContaining("does not match the file in the pod");
        assertThat(target.resolve("a/cart-1")).isEmptyDirectory();
    }

    @Test
    void onlyRegularFilesWithSafeNamesAreListed() throws IOException {
        dump(1);
        Files.createFile(volume.resolve("two\n1 lines"));
        Files.createDirectory(volume.resolve("directory"));
        Files.createSymbolicLink(volume.resolve("link"), volume.resolve("cart.dump"));
        transport = text -> text + "1 ../outside\n1 /absolute\n1 ..\n1 a\\b\n1 \u001b[2J\n";
        assertThat(pod(RUNNING, RUNNING).files().join())
                .extracting(DumpFile::name)
                .containsExactly("cart.dump");
    }

    @Test
    void aCrashingContainerIsReadThroughAnotherContainerOrExplained() {
        assertThat(pod(CRASHING, RUNNING).files().join()).isEmpty();
        assertThat(entered).containsExactly("reader");
        assertThat(pod(CRASHING, CRASHING).canHaveDumps()).isTrue();
        assertThatThrownBy(() -> pod(CRASHING, CRASHING).files().join())
                .hasMessageContainingAll("container cart is not running (CrashLoopBackOff)", "do not delete the pod");
    }
}
