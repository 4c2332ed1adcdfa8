package io.jenkins.plugins.greyrelease.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderSearchTest {
    @TempDir
    private Path directory;

    @Test
    void filesDeletedDuringTheSearchAreSkipped() throws IOException {
        List<Path> files = List.of(file("a"), file("b"), file("c"));

        List<Path> found = FolderSearch.in(directory, seen -> {
            if (seen.equals(directory)) {
                return false;
            }
            files.stream()
                    .filter(other -> !other.equals(seen))
                    .forEach(other -> assertThat(other.toFile().delete()).isTrue());
            return true;
        });

        assertThat(found).singleElement().matches(Files::exists);
    }

    @Test
    void searchRespectsTheDepthLimit() throws IOException {
        Path deep = file("b/c/deep");
        Path top = file("a");

        assertThat(FolderSearch.in(directory, Files::isRegularFile)).containsExactly(top, deep);
        assertThat(FolderSearch.in(directory, 1, Files::isDirectory))
                .containsExactly(directory, directory.resolve("b"));
    }

    @Test
    void aMissingRootDirectoryFails() {
        assertThatThrownBy(() -> FolderSearch.in(directory.resolve("none"), any -> true))
                .isInstanceOf(NoSuchFileException.class);
    }

    private Path file(String name) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.createFile(directory.resolve(name));
    }
}
