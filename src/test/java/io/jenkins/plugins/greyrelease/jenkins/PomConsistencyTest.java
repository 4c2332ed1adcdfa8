package io.jenkins.plugins.greyrelease.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.jenkins.plugins.greyrelease.jenkins.step.HelpFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import okhttp3.OkHttpClient;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Tests that {@code pom.xml} and {@code jenkins-pom.xml} build the same plugin. */
class PomConsistencyTest {
    private final Document central = read("pom.xml");
    private final Document jenkins = read("jenkins-pom.xml");
    private final Document assembly = read("src/main/plugin/hpi.xml");

    @Test
    void bothPomsHaveTheSameMetadataAndVersions() {
        for (String element : List.of(
                "groupId",
                "artifactId",
                "version",
                "name",
                "description",
                "licenses/license/name",
                "licenses/license/url",
                "properties/jenkins.version",
                "properties/j2html.version",
                "properties/lib-recur.version",
                "properties/aircompressor.version",
                "properties/protobuf.version",
                "properties/sonar-ws.version")) {
            assertThat(text(jenkins, "/project/" + element))
                    .as(element)
                    .isNotEmpty()
                    .isEqualTo(text(central, "/project/" + element));
        }
    }

    @Test
    void bothPomsRequireTheSamePlugins() {
        assertSamePlugins("plugin.dependencies", "not(optional)");
    }

    @Test
    void bothPomsHaveTheSameOptionalPlugins() {
        assertSamePlugins("plugin.optionalDependencies", "optional");
    }

    private void assertSamePlugins(String property, String condition) {
        String pinned = text(this.central, "/project/properties/" + property);
        Set<String> central = new TreeSet<>();
        for (String each : pinned.split(",")) {
            central.add(each.substring(0, each.indexOf(':')));
        }

        Set<String> jenkins = texts(
                this.jenkins,
                "/project/dependencies/dependency[not(scope) and not(version) and " + condition + "]/artifactId");

        assertThat(jenkins).isEqualTo(central);
    }

    /** The version number of a Jenkins API plugin starts with the version of the library that the plugin bundles. */
    @Test
    void testsRunWithTheLibrariesThatTheRequiredPluginsSupply() {
        Map<String, Class<?>> supplied = Map.of(
                "commons-compress-api", TarUtils.class,
                "commons-lang3-api", StringUtils.class,
                "jackson2-api", ObjectMapper.class,
                "kubernetes-client-api", KubernetesClient.class,
                "okhttp-api", OkHttpClient.class);
        String pinned = text(central, "/project/properties/plugin.dependencies");

        supplied.forEach((plugin, type) -> {
            String jar =
                    type.getProtectionDomain().getCodeSource().getLocation().getPath();
            assertThat(pinned).contains(plugin + ":" + jar.replaceFirst(".*-(.*)\\.jar", "$1") + "-");
        });
    }

    @Test
    void bothPomsBundleTheSameLibraries() {
        Set<String> bundled = new TreeSet<>();
        for (String each : texts(assembly, "/assembly/dependencySets/dependencySet/includes/include")) {
            bundled.add(each.substring(each.indexOf(':') + 1));
        }

        assertThat(new TreeSet<>(Arrays.asList(text(jenkins, "/project/properties/hpi.bundledArtifacts")
                        .split(","))))
                .isEqualTo(bundled);
        assertThat(texts(jenkins, "/project/dependencies/dependency[not(scope) and version]/artifactId"))
                .isEqualTo(bundled);
        assertThat(text(jenkins, "/project/properties/hpi.strictBundledArtifacts"))
                .isEqualTo("true");
    }

    @Test
    void bothPomsGenerateTheSameClients() {
        String generator = "/project/build/plugins/plugin[artifactId='openapi-generator-maven-plugin']";

        assertThat(text(jenkins, generator)).isNotEmpty().isEqualTo(text(central, generator));
    }

    @Test
    void bothPomsGenerateTheSameHelpFiles() {
        String execution = "//plugin[artifactId='maven-antrun-plugin']//execution[id='help-files']";

        assertThat(text(jenkins, execution)).isEqualTo(text(central, execution));
        assertThat(texts(jenkins, execution + "//@*"))
                .contains(HelpFiles.class.getName())
                .isEqualTo(texts(central, execution + "//@*"));
    }

    @Test
    void manifestMatchesTheBuild() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/main/plugin/MANIFEST.MF"));

        assertThat(lines)
                .contains(
                        "Short-Name: ${project.artifactId}",
                        "Plugin-Version: ${project.version}",
                        "Jenkins-Version: ${jenkins.version}",
                        "Plugin-Dependencies: ${plugin.dependencies}",
                        " ,${plugin.optionalDependencies}",
                        "PluginFirstClassLoader: "
                                + text(
                                        jenkins,
                                        "/project/build/plugins/plugin[artifactId='maven-hpi-plugin']/configuration/pluginFirstClassLoader"),
                        "Plugin-License-Name: " + text(jenkins, "/project/licenses/license/name"),
                        "Plugin-License-Url: " + text(jenkins, "/project/licenses/license/url"));
    }

    private static Document read(String file) {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(Path.of(file).toFile());
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new IllegalStateException("reading " + file, e);
        }
    }

    private static String text(Document document, String path) {
        try {
            XPath xpath = XPathFactory.newInstance().newXPath();
            return xpath.evaluate(path, document).strip();
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(path, e);
        }
    }

    private static Set<String> texts(Document document, String path) {
        try {
            NodeList nodes =
                    (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, document, XPathConstants.NODESET);
            Set<String> texts = new TreeSet<>();
            for (int i = 0; i < nodes.getLength(); i++) {
                texts.add(nodes.item(i).getTextContent().strip());
            }
            return texts;
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(path, e);
        }
    }
}
