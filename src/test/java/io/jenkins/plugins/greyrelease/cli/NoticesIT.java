package io.jenkins.plugins.greyrelease.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Checks the third-party notices in {@code grey.jar} against the libraries that it contains. */
class NoticesIT {
    private static final String JAR = "target/grey.jar";
    private static final String NOTICES = "META-INF/THIRD-PARTY.txt";

    @Test
    void theNoticesListExactlyTheBundledLibraries() throws IOException {
        List<String> bundled = bundled();
        List<String> listed = Pattern.compile("(?m)^  ([\\w.-]+):([\\w*-]+)$")
                .matcher(text(JAR, NOTICES))
                .results()
                .map(line -> ".*/" + line.group(1).replace('.', '/') + "/"
                        + line.group(2).replace("*", "[^/]*") + "/[^/]+/[^/]+")
                .toList();

        assertThat(bundled.stream().filter(jar -> listed.stream().noneMatch(jar::matches)))
                .as("libraries to add to " + NOTICES)
                .isEmpty();
        assertThat(listed).isNotEmpty().allMatch(line -> bundled.stream().anyMatch(jar -> jar.matches(line)));
    }

    @Test
    void noLicenceOrNoticeOfALibraryIsLost() throws IOException {
        for (String jar : bundled()) {
            for (String name : entries(jar, "(?i)(?!.*(\\.class|/)$).*(licen[cs]e|notice).*")) {
                assertThat(text(JAR, name)).as(name + " of " + jar).contains(text(jar, name));
            }
        }
    }

    @Test
    void theLicenceTextsAreIncluded() throws IOException {
        assertThat(text(JAR, "META-INF/licenses/LGPL-3.0.txt")).contains("GNU LESSER GENERAL PUBLIC LICENSE");
        assertThat(text(JAR, "META-INF/licenses/GPL-3.0.txt")).contains("GNU GENERAL PUBLIC LICENSE");
        assertThat(text(JAR, "META-INF/licenses/Apache-2.0.txt")).contains("Apache License");
        assertThat(text(JAR, "META-INF/licenses/BSD-3-Clause.txt")).contains("Protocol Buffers");
        assertThat(text(JAR, "META-INF/licenses/grey-release.txt")).isEqualTo(Files.readString(Path.of("LICENSE")));
    }

    /** Returns the libraries on the class path whose classes are in the packaged jar. */
    private static List<String> bundled() throws IOException {
        List<String> bundled = new ArrayList<>();
        try (ZipFile grey = new ZipFile(JAR)) {
            for (String jar : System.getProperty("java.class.path").split(File.pathSeparator)) {
                if (jar.endsWith(".jar")
                        && !Path.of(jar).startsWith(Path.of("target").toAbsolutePath())
                        && entries(jar, ".*\\.class").stream().anyMatch(name -> grey.getEntry(name) != null)) {
                    bundled.add(jar.replace(File.separatorChar, '/'));
                }
            }
        }
        return bundled;
    }

    private static List<String> entries(String jar, String pattern) throws IOException {
        try (ZipFile zip = new ZipFile(jar)) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(Pattern.compile(pattern).asMatchPredicate())
                    .toList();
        }
    }

    private static String text(String jar, String name) throws IOException {
        try (ZipFile zip = new ZipFile(jar)) {
            assertThat(zip.getEntry(name)).as(name + " in " + jar).isNotNull();
            return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), UTF_8);
        }
    }
}
