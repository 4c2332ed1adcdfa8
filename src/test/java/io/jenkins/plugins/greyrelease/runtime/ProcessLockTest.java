package io.jenkins.plugins.greyrelease.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the locks of real processes that are killed. */
class ProcessLockTest {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    @TempDir
    private Path folder;

    private Process other;
    private String mark;
    private ProcessLock mine;

    /** Holds a lock until it is killed. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] args) throws IOException {
            try (ProcessLock lock =
                    ProcessLock.take(Path.of(args[0]), new RandomIds()).orElseThrow()) {
                System.out.println(lock.mark());
                System.in.read();
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        assumeTrue(Files.exists(BOOT_ID), "only Linux has a boot id");
        other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-cp",
                        classes(ProcessLock.class) + ":" + classes(Holder.class),
                        Holder.class.getName(),
                        folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader said = other.inputReader();
        mark = said.readLine();
        mine = ProcessLock.take(folder, new RandomIds()).orElseThrow();
    }

    @AfterEach
    void end() throws InterruptedException {
        if (other != null) {
            kill();
            mine.close();
        }
    }

    private static String classes(Class<?> of) {
        return Path.of(of.getProtectionDomain().getCodeSource().getLocation().getPath())
                .toString();
    }

    private void kill() throws InterruptedException {
        other.destroyForcibly().waitFor();
    }

    @Test
    void thatAProcessHasEndedIsProvenOnceItWasKilled() throws InterruptedException {
        assertThat(mine.ended(mark)).isFalse();
        assertThat(mine.ended(mark)).as("looking takes nothing from it").isFalse();
        kill();
        assertThat(mine.ended(mark)).isTrue();
    }

    @Test
    void aProcessThatHasStoppedInOrderLeavesNoFile() throws IOException, InterruptedException {
        other.getOutputStream().close();
        other.waitFor();
        mine.close();
        try (var files = Files.list(folder)) {
            assertThat(files).isEmpty();
        }
    }

    /** A second engine in this process may check the first engine's lock, and that check must not release it. */
    @Test
    void nothingIsProvenAboutThisProcessItself() throws InterruptedException {
        ProcessLock second = ProcessLock.take(folder, new RandomIds()).orElseThrow();
        assertThat(second.ended(mine.mark())).isFalse();
        assertThat(mine.ended(mine.mark())).isFalse();
        second.close();
    }

    /** Two containers may have the same host name and paths, but different files. */
    @Test
    void nothingIsProvenWithoutTheVeryFile() throws IOException, InterruptedException {
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        ProcessLock there = ProcessLock.take(elsewhere, new RandomIds()).orElseThrow();
        assertThat(there.ended(mark)).isFalse();
        String name = "grey-process-" + mark.replaceAll("-.*", "");
        Files.copy(folder.resolve(name), elsewhere.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(there.ended(mark)).as("nobody has locked the copy").isFalse();
        kill();
        assertThat(there.ended(mark)).isFalse();
        there.close();
    }

    /** A directory that is reachable under two paths has the same locks under both. */
    @Test
    void aFolderUnderAnotherPathProvesAsMuch() throws IOException, InterruptedException {
        Path again = Files.createSymbolicLink(folder.resolve("again"), folder);
        ProcessLock there = ProcessLock.take(again, new RandomIds()).orElseThrow();
        assertThat(there.ended(mark)).isFalse();
        kill();
        assertThat(there.ended(mark)).isTrue();
        there.close();
    }

    /** For example, two machines share a directory, but its locks may not be visible across machines. */
    @Test
    void nothingIsProvenOnAnotherMachineOrAfterItStartedAgain() throws IOException, InterruptedException {
        Path bootId = Files.writeString(folder.resolve("boot"), "another\n");
        ProcessLock there = ProcessLock.take(folder, bootId, new RandomIds()).orElseThrow();
        kill();
        assertThat(there.ended(mark)).isFalse();
        there.close();
    }

    @Test
    void marksThatNobodyLeftProveNothing() {
        for (String wrong : List.of("", "x", "../../../etc/passwd", "abcdefghijklmnop-" + "0".repeat(32))) {
            assertThat(mine.ended(wrong)).as(wrong).isFalse();
        }
    }

    @Test
    void withoutAFolderOrABootIdThereIsNoLock() {
        assertThat(ProcessLock.take(folder.resolve("none"), new RandomIds())).isEmpty();
        assertThat(ProcessLock.take(folder, folder.resolve("none"), new RandomIds()))
                .isEmpty();
    }
}
