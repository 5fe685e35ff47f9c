package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dsim.scenarios.workspace.BuildVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The archive of a release, unpacked in a folder with a blank in its name. Runs after `package`.
@DisabledOnOs(OS.WINDOWS)
class ReleaseArchiveIT {

    private static final String RELEASE = "dsim-" + BuildVersion.number();

    private static Path home;

    @TempDir
    private Path directory;

    @BeforeAll
    static void unpack(@TempDir Path temporary) throws IOException, InterruptedException {
        Path programs = Files.createDirectory(temporary.resolve("my programs"));
        home = programs.resolve(RELEASE);
        Process tar =
                new ProcessBuilder("tar", "-xzf", "target/" + RELEASE + ".tar.gz", "-C", programs.toString()).start();
        assertEquals(0, tar.waitFor());
    }

    /// Runs a script that has to succeed, with dsim on the PATH.
    private String sh(String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script);
        shell.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        // Maven and its tests end before the optimizing compiler pays off.
        shell.environment()
                .put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -DargLine=-XX:TieredStopAtLevel=1");
        Process process =
                shell.directory(directory.toFile()).redirectErrorStream(true).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), out);
        return out;
    }

    @Test
    void runsReplaysAndCreatesAProject() throws IOException, InterruptedException {
        String out = sh("dsim run bully-leader-crash --out here; dsim replay here; dsim new algorithm my-own");

        assertTrue(out.contains("identical") && out.contains("my-own: created"), out);
    }

    @Test
    @Tag("proof")
    void loadsItsClassesFromAnArchiveAfterAMove() throws IOException, InterruptedException {
        assumeTrue(Files.exists(Path.of("target/dsim.classlist")), "the build has left out the list of classes");

        String out = sh("dsim --version; cp -R '" + home
                + "' moved; DSIM_JAVA_OPTS=-Xlog:class+load moved/bin/dsim --version | grep 'cli.Main source'");

        assertTrue(out.contains("shared objects file"), out);
    }

    @Test
    void yieldsToTheCollectorOfTheUser() throws IOException, InterruptedException {
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "DSIM_JAVA_OPTS")) {
            String out = sh(variable + "=-XX:+UseG1GC dsim --version");

            assertTrue(out.contains(BuildVersion.number()), out);
        }
    }

    @Test
    void containsTheManualWithTheTargetsOfItsLinks() throws IOException {
        Pattern link = Pattern.compile("]\\((?!\\w+:)([^)#\\s]+)[)#]");
        List<Path> reached = new ArrayList<>(List.of(home.resolve("README.md")));
        for (int i = 0; i < reached.size(); i++) {
            Path file = reached.get(i);
            assertTrue(Files.exists(file), file.toString());
            if (file.toString().endsWith(".md")) {
                link.matcher(Files.readString(file))
                        .results()
                        .map(found -> file.resolveSibling(found.group(1)).normalize())
                        .filter(target -> !reached.contains(target))
                        .forEach(reached::add);
            }
        }
        assertTrue(reached.contains(home.resolve("scenarios/docs/glossary.md")));
    }

    @Test
    void namesTheBundledLibraries() throws IOException {
        String notice = Files.readString(home.resolve("NOTICE.txt"));

        List<String> groups = entries("dsim.jar", "META-INF/maven/([^/]+)/.*");

        assertTrue(groups.contains("io.netty"), groups.toString());
        assertEquals(
                List.of(),
                groups.stream().filter(group -> !notice.contains(group)).toList());
    }

    @Test
    void keepsTheLicencesInBothJars() throws IOException {
        for (String jar : List.of("dsim.jar", "dsim-library.jar")) {
            List<String> notices = entries(jar, "META-INF/dsim/(NOTICE.txt|notices/[a-z0-9-]+(?=-\\d)).*");

            assertTrue(notices.containsAll(List.of("NOTICE.txt", "notices/commons-math3")), jar + ": " + notices);
        }
    }

    @Test
    @Tag("proof")
    void givesNewProjectsTheSources() throws IOException, InterruptedException {
        String out = sh("dsim new library; dsim new algorithm my-own; find . -name '*-sources.jar'");

        assertEquals(
                2, out.lines().filter(line -> line.endsWith("-sources.jar")).count(), out);
        assertEquals(List.of("Actor"), entries("dsim-sources.jar", "dsim/actor/(Actor)\\.java"));
    }

    @Test
    void documentsThePublicTypes() throws IOException, InterruptedException {
        String out = sh("dsim new library; find dsim-repository -name '*-javadoc.jar'");

        assertEquals(
                1, out.lines().filter(line -> line.endsWith("-javadoc.jar")).count(), out);
        assertEquals(List.of("SimTest"), entries("dsim-javadoc.jar", "dsim/junit/([A-Z]\\w*)\\.html"));
        assertEquals(List.of("Simulation"), entries("dsim-javadoc.jar", "dsim/sim/([A-Z]\\w*)\\.html"));
        assertTrue(Files.isRegularFile(home.resolve("javadoc/dsim/actor/Context.html")));
    }

    /// Both jars leave out the classes of libraries that seem unused.
    @Test
    @Tag("proof")
    void hasTheLibrariesForSignaturesSocketsAndFiles() throws IOException, InterruptedException {
        String guava = Stream.of(System.getProperty("java.class.path").split(":", -1))
                .filter(jar -> jar.contains("/com/google/guava/"))
                .collect(Collectors.joining(":"));
        String library = "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '" + home.resolve("lib/dsim-library.jar")
                + ":" + guava + "' " + Main.class.getName();
        for (String dsim : List.of("dsim", library)) {
            String out = sh("""
                DSIM run bitcoin-side-branch --set nodes.forger.params.tx=1 --json || test $? = 1
                DSIM serve bitcoin --network regtest --port 0 --for 1ms
                DSIM live gcd 127.0.0.1:1 || test $? = 4
                DSIM measure alpha --sizes 20 --csv alpha.csv
                """.replace("DSIM", dsim));

            assertFalse(out.contains("NoClassDefFound") || out.contains("Exception"), out);
        }
    }

    @Test
    void writesAReportThatRuns() throws IOException, InterruptedException {
        sh("dsim run bully-leader-crash --html page.html --live");

        assertTrue(Files.size(directory.resolve("page.html")) < 3_465_000, "larger than 3.465 MB");
    }

    @Test
    void hasTheCompilerForBrowsersInBothJars() throws IOException, InterruptedException {
        for (String jar : List.of("dsim.jar", "dsim-library.jar")) {
            String out = sh("javap -cp '" + home.resolve("lib").resolve(jar)
                    + "' dsim.scenarios.browser.compiler.PageCompiler");

            assertTrue(out.contains("public static void main(java.lang.String[])"), out);
        }
    }

    @Test
    void looksForSparkInItsHome() throws IOException, InterruptedException {
        String out = sh("SPARK_HOME=nowhere dsim sweep bully-leader-crash --seeds 1..2 --on local || test $? = 2");

        assertTrue(out.contains("there is no Spark in nowhere/jars"), out);
    }

    @Test
    void hasALibraryWithoutForeignPackageNames() throws IOException {
        assertEquals(List.of(), entries("dsim-library.jar", "(?!dsim/|org/jspecify/)(.*)/.*\\.class"));
    }

    @Test
    @Tag("proof")
    void addsSimTestToAProjectWithOlderLibraries() throws IOException, InterruptedException {
        String page = Files.readString(Path.of("docs/api.md"));
        String pom = Files.readString(Path.of("src/test/resources/existing-project.xml"));
        Files.writeString(directory.resolve("pom.xml"), pom);
        String snippet = sh("dsim new library").replaceFirst("(?sm).*?^(<profiles>$.*</profiles>).*", "$1");
        Files.writeString(directory.resolve("pom.xml"), pom.replace("</project>", snippet + "</project>"));
        Path tests = Files.createDirectories(directory.resolve("src/test/java"));
        String section = page.substring(page.indexOf("## In an existing Maven project"));
        Files.writeString(tests.resolve("ElectionTest.java"), block(section, "java"));

        // Maven would keep using the library of an earlier build with the same version.
        String out = sh("""
            mvn -B -f dsim-repository/*/*/*/*.pom org.codehaus.mojo:build-helper-maven-plugin:3.9.1:remove-project-artifact
            mvn -B test
            """);

        assertTrue(out.contains("Tests run: 1, Failures: 0"), out);
    }

    private static String block(String page, String language) {
        return page.replaceFirst("(?s).*?```" + language + "\n(.*?)```.*", "$1");
    }

    /// The first group of each entry of a jar that matches a pattern.
    private static List<String> entries(String jar, String pattern) throws IOException {
        Pattern wanted = Pattern.compile(pattern);
        try (ZipFile zip = new ZipFile(home.resolve("lib").resolve(jar).toFile())) {
            return zip.stream()
                    .map(entry -> wanted.matcher(entry.getName()))
                    .filter(Matcher::matches)
                    .map(name -> name.group(1))
                    .distinct()
                    .toList();
        }
    }
}
