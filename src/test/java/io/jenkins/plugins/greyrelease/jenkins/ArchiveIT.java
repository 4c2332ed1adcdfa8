package io.jenkins.plugins.greyrelease.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.MainClasses;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Reads the plugin's archive in the same way as Jenkins does. */
class ArchiveIT {
    private static final Path ARCHIVE = Path.of("target/grey-release.hpi");
    private static final String PLUGIN_JAR = "WEB-INF/lib/grey-release.jar";

    private static Manifest manifest;
    private static Manifest inner;
    private static final List<String> ENTRIES = new ArrayList<>();
    /** The entries of each jar in {@code WEB-INF/lib}. */
    private static final Map<String, List<String>> JAR_ENTRIES = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        try (JarInputStream archive = new JarInputStream(Files.newInputStream(ARCHIVE))) {
            manifest = archive.getManifest();
            for (JarEntry entry; (entry = archive.getNextJarEntry()) != null; ) {
                ENTRIES.add(entry.getName());
                if (entry.getName().endsWith(".jar")) {
                    JAR_ENTRIES.put(entry.getName(), jar(entry.getName(), archive));
                }
            }
        }
    }

    private static List<String> jar(String name, InputStream in) throws IOException {
        JarInputStream jar = new JarInputStream(in);
        List<String> entries = new ArrayList<>();
        for (JarEntry entry; (entry = jar.getNextJarEntry()) != null; ) {
            entries.add(entry.getName());
        }
        if (name.equals(PLUGIN_JAR)) {
            inner = jar.getManifest();
        }
        return entries;
    }

    @Test
    void archiveIsSmallerThan12Megabytes() throws IOException {
        assertThat(Files.size(ARCHIVE)).isLessThan(12_000_000);
    }

    @Test
    void archiveBundlesOnlyLibrariesThatNoPluginProvides() {
        assertThat(JAR_ENTRIES.keySet())
                .containsExactlyInAnyOrder(
                        PLUGIN_JAR,
                        "WEB-INF/lib/aircompressor-2.0.3.jar",
                        "WEB-INF/lib/j2html-1.6.0.jar",
                        "WEB-INF/lib/jems2-2.23.1.jar",
                        "WEB-INF/lib/lib-recur-0.17.1.jar",
                        "WEB-INF/lib/protobuf-java-4.33.2.jar",
                        "WEB-INF/lib/rfc5545-datetime-0.3.jar",
                        "WEB-INF/lib/sonar-ws-26.2.0.119303.jar");
    }

    @Test
    void licenceListNamesExactlyTheBundledLibraries() throws IOException {
        String licences = Files.readString(Path.of("target/plugin/licenses.xml"));
        Stream<String> listed = Pattern.compile(
                        "<l:dependency artifactId=\"(?!grey-release)(.+?)\".* version=\"(.+?)\"")
                .matcher(licences)
                .results()
                .map(each -> "WEB-INF/lib/" + each.group(1) + "-" + each.group(2) + ".jar");

        assertThat(Stream.concat(listed, Stream.of(PLUGIN_JAR)))
                .containsExactlyInAnyOrderElementsOf(JAR_ENTRIES.keySet());
        assertThat(JAR_ENTRIES.get(PLUGIN_JAR)).contains("META-INF/licenses/LGPL-3.0.txt");
    }

    @Test
    void archiveHasNoJenkinsOrApiPluginClasses() {
        JAR_ENTRIES.forEach(
                (jar, entries) -> assertThat(entries)
                        .as(jar)
                        .noneMatch(
                                entry -> !entry.endsWith("/")
                                        && entry.matches(
                                                "(hudson|jenkins|org/jenkinsci|org/kohsuke|net/sf|com/cloudbees"
                                                        + "|com/fasterxml|okhttp3|okio|io/fabric8|groovy|org/codehaus|com/google(?!/protobuf/)|org/snakeyaml|org/apache)/.*")));
    }

    @Test
    void archiveExcludesTheCommandAndRehearsals() {
        assertThat(JAR_ENTRIES.get(PLUGIN_JAR))
                .anyMatch(entry -> entry.startsWith("io/jenkins/plugins/greyrelease/release/"))
                .noneMatch(entry -> MainClasses.isInCommand(entry.replaceFirst("\\.class$", "")))
                .noneMatch(entry -> Files.isRegularFile(Path.of("src/cli/resources", entry)));
    }

    @Test
    void jenkinsFindsExtensionsSymbolsAndTheDescription() {
        assertThat(JAR_ENTRIES.get(PLUGIN_JAR))
                .contains(
                        "META-INF/annotations/hudson.Extension",
                        "META-INF/services/annotations/org.jenkinsci.Symbol",
                        "images/symbols/grey-release.svg",
                        "index.jelly");
        assertThat(ENTRIES).contains("WEB-INF/licenses.xml");
    }

    @Test
    void archiveHasHelpForEveryStepAndParameter() {
        for (StepSpec spec : StepCatalog.all()) {
            String directory = "(?i).*/jenkins/step/" + spec.name() + "Step/";
            assertThat(JAR_ENTRIES.get(PLUGIN_JAR).stream().filter(entry -> entry.matches(directory + "help.*")))
                    .as(spec.name())
                    .hasSize(1 + spec.parameters().size());
        }
    }

    @Test
    void bothManifestsNameThePluginAndItsDependencies() {
        for (Manifest each : List.of(manifest, inner)) {
            assertThat(each.getMainAttributes().getValue("Short-Name")).isEqualTo("grey-release");
            assertThat(each.getMainAttributes().getValue("Plugin-Version")).isNotEmpty();
            // The plugin's own libraries must be loaded first, because another plugin on the class path has an older
            // j2html.
            assertThat(each.getMainAttributes().getValue("PluginFirstClassLoader"))
                    .isEqualTo("true");
            assertThat(each.getMainAttributes().getValue("Jenkins-Version")).isEqualTo("2.516.3");
            assertThat(each.getMainAttributes().getValue("Plugin-Dependencies"))
                    .matches("[a-z0-9-]+:[\\w.-]+(,[a-z0-9-]+:[\\w.-]+(;resolution:=optional)?)*")
                    .contains("kubernetes-client-api:7.3.1-");
        }
    }
}
