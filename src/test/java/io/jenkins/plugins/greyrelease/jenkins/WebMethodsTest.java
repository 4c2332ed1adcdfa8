package io.jenkins.plugins.greyrelease.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import hudson.model.Action;
import hudson.model.RootAction;
import io.jenkins.plugins.greyrelease.jenkins.page.ReleasesPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kohsuke.stapler.verb.POST;

/**
 * Checks every URL of the plugin. A URL that changes or queries anything must require POST. {@code docs/jenkins.md}
 * must document who may use each URL. {@code PermissionsTest} checks in a real Jenkins that other users are rejected.
 */
class WebMethodsTest {
    private static final Path CLASSES = Path.of("target/classes");
    private static final Path VIEWS = Path.of("src/main/resources");

    /** These URLs only return data that the page also shows, so browsers and scripts may use GET. */
    private static final Set<String> READ_ONLY = Set.of(
            "<run>/grey-release/state",
            "/grey-releases/state",
            "/grey-releases/content",
            "/grey-images/state",
            "<run>/grey-approvals/json",
            "/grey-fleet/state",
            "/grey-fleet/content",
            "<job>/grey-fleet/state");

    private static final Map<String, Boolean> ADDRESSES = new TreeMap<>();

    private static Map<String, Boolean> addresses() throws IOException, ReflectiveOperationException {
        if (ADDRESSES.isEmpty()) {
            for (Class<?> type : classes()) {
                for (WebMethods.Found found : WebMethods.of(type)) {
                    ADDRESSES.merge(address(type, found.name()), found.post() || found.getter(), Boolean::logicalAnd);
                }
                for (String view : views(type)) {
                    ADDRESSES.put(address(type, view), true);
                }
            }
        }
        return ADDRESSES;
    }

    /**
     * The concrete classes of the plugin. Only instances of these classes have URLs. Inherited methods get URLs too.
     */
    private static List<Class<?>> classes() throws IOException, ClassNotFoundException {
        List<Class<?>> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(CLASSES.resolve("io/jenkins/plugins/greyrelease"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class"))
                    .sorted()
                    .toList()) {
                String name = CLASSES.relativize(file).toString().replaceAll("\\.class$", "");
                all.add(Class.forName(name.replace('/', '.'), false, WebMethodsTest.class.getClassLoader()));
            }
        }
        return all.stream().filter(WebMethods::isConcrete).toList();
    }

    /** Views are in directories named after their classes. Only the views of actions have their own URL. */
    private static Set<String> views(Class<?> type) throws IOException, ReflectiveOperationException {
        Set<String> names = new TreeSet<>();
        for (Class<?> each = type; each != null && Action.class.isAssignableFrom(type); each = each.getSuperclass()) {
            Path folder = VIEWS.resolve(each.getName().replace('.', '/'));
            if (Files.isDirectory(folder) && WebMethods.urlName(type) != null) {
                try (Stream<Path> files = Files.list(folder)) {
                    files.map(file -> file.getFileName().toString())
                            .filter(file -> file.endsWith(".jelly"))
                            .forEach(file -> names.add(file.replace(".jelly", "")));
                }
            }
        }
        return names;
    }

    private static String address(Class<?> type, String name) throws ReflectiveOperationException {
        String last = name.equals("index") ? "" : name;
        if (!Action.class.isAssignableFrom(type)) {
            Class<?> described = type.getEnclosingClass() == null ? type : type.getEnclosingClass();
            return described.getSimpleName() + "/" + last;
        }
        return (RootAction.class.isAssignableFrom(type)
                        ? "/"
                        : type.getSimpleName().startsWith("Job") ? "<job>/" : "<run>/")
                + WebMethods.urlName(type) + "/" + last;
    }

    /**
     * Returns the URL patterns from the first column of the URL table in {@code docs/jenkins.md}. In a pattern,
     * {@code *} matches any letters.
     */
    private static List<String> documented() throws IOException {
        String text = Files.readString(Path.of("docs/jenkins.md"));
        int begin = text.indexOf("\n## HTTP endpoints\n");
        assertThat(begin).as("the section in docs/jenkins.md").isPositive();
        String section = text.substring(begin + 5, text.indexOf("\n#", begin + 5));
        List<String> all = new ArrayList<>();
        section.lines().filter(line -> line.startsWith("| `")).forEach(line -> {
            String[] cells = line.split("\\|");
            assertThat(cells[2]).as(line).isNotBlank();
            Pattern.compile("`([^`]+)`").matcher(cells[1]).results().forEach(each -> all.add(each.group(1)));
        });
        return all;
    }

    private static boolean covers(String documented, String address) {
        return address.matches(Pattern.quote(documented).replace("*", "\\E\\w*\\Q"));
    }

    @Test
    void everyUrlThatIsNotReadOnlyRequiresPost() throws Exception {
        Set<String> open = new TreeSet<>();
        addresses().forEach((address, guarded) -> {
            // Help is available to anyone who can see the form.
            if (!guarded && !address.endsWith("Step/help")) {
                open.add(address);
            }
        });
        assertThat(open)
                .as("annotate others with @POST, or put them on the list if they only read")
                .isEqualTo(new TreeSet<>(READ_ONLY));
    }

    @Test
    void manualDocumentsThePermissionOfEachUrl() throws Exception {
        List<String> documented = documented();
        assertThat(addresses().keySet()).hasSizeGreaterThan(50).allSatisfy(address -> assertThat(documented)
                .as("docs/jenkins.md, 'HTTP endpoints', must state once who may use %s", address)
                .filteredOn(each -> covers(each, address))
                .hasSize(1));
        assertThat(documented).allSatisfy(each -> assertThat(addresses().keySet())
                .as("docs/jenkins.md lists %s, which is no longer a URL of the plugin", each)
                .anyMatch(address -> covers(each, address)));
    }

    /** A sample class for testing {@link WebMethods}. */
    public abstract static class Example implements Action {
        /** Exposed as a URL that does not require POST. */
        public void doHarm() {}

        /** Exposed as a URL that requires POST. */
        @POST
        public void doGood() {}

        /** Routes to an object that has its own URLs. */
        public ReleasesPage getPage() {
            return null;
        }

        /** Not exposed, because it returns a string. */
        public String getText() {
            return "";
        }

        /** Not exposed, although its name starts with "do". */
        public void done() {}
    }

    @Test
    void findsMethodsByNameAndGettersByReturnType() {
        assertThat(WebMethods.of(Example.class))
                .containsExactlyInAnyOrder(
                        new WebMethods.Found("harm", false, false),
                        new WebMethods.Found("good", true, false),
                        new WebMethods.Found("page", false, true));
    }
}
