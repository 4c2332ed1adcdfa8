package io.jenkins.plugins.greyrelease.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {
    @TempDir
    Path directory;

    @Test
    void replacesTheContentAndTheRemainsOfAnInterruptedWrite() throws IOException {
        Path file = Files.writeString(directory.resolve("state"), "old");
        Files.writeString(directory.resolve("state.new"), "half of a longer content");

        AtomicFiles.write(file, "new".getBytes(UTF_8));

        assertThat(file).hasContent("new");
        assertThat(directory.resolve("state.new")).doesNotExist();
    }

    @Test
    void failedWriteKeepsTheOldContent() throws IOException {
        Path file = Files.writeString(directory.resolve("state"), "old");
        Files.createDirectory(directory.resolve("state.new"));

        assertThatIOException().isThrownBy(() -> AtomicFiles.write(file, "new".getBytes(UTF_8)));

        assertThat(file).hasContent("old");
    }

    @Test
    void readersNeverFindTheFileMissingOrIncomplete() throws Exception {
        byte[] content = new byte[4096];
        Path file = Files.write(directory.resolve("state"), content);
        FutureTask<Void> writes = new FutureTask<>(() -> {
            for (int i = 0; i < 2000; i++) {
                AtomicFiles.write(file, content);
            }
            return null;
        });
        new Thread(writes).start();

        try {
            while (!writes.isDone()) {
                assertThat(Files.size(file)).isEqualTo(content.length);
            }
        } finally {
            writes.get();
        }
    }
}
