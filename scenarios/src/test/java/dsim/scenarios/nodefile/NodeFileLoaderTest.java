package dsim.scenarios.nodefile;

import static dsim.scenarios.nodefile.Folder.IMPORTS;
import static dsim.scenarios.nodefile.Folder.MISCOUNTING_TOKEN;
import static dsim.scenarios.nodefile.Folder.TOKEN;
import static dsim.scenarios.nodefile.Folder.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFileLoaderTest {

    private Folder folder;

    @BeforeEach
    void createFolder(@TempDir Path path) throws IOException {
        folder = new Folder(path).below("my work");
        folder.write("Token.java", TOKEN);
    }

    private void assertProblem(String text, String place) throws IOException {
        folder.write("Token.java", text);
        for (String command : List.of("run", "check")) {
            Shell.Said said = folder.expect(2, command, "Token.java");
            String all = said.out() + said.err();
            assertTrue(
                    all.contains("Token.java: 1 problem")
                            && Pattern.compile(" " + place + "\\s").matcher(all).find(),
                    all);
        }
    }

    @Test
    void showsACompileErrorAtItsLineAndColumn() throws IOException {
        assertProblem(TOKEN.replace("seen = hop.count()", "seen = hup.count()"), "7:16");
    }

    @Test
    void showsAnUnrepeatableCallAtItsLine() throws IOException {
        assertProblem(TOKEN.replace("seen = hop.count()", "seen = (int) Math.random()"), "7:9");
    }

    @Test
    void showsABrokenRuleAtTheClass() throws IOException {
        assertProblem(IMPORTS + "\nclass Token { public static void main(String[] args) {} }", "3:7");
        assertProblem(
                TOKEN.replace("static boolean countsAll", "static int countsAll")
                        .replace("seen == all", "seen + all"),
                "3:7");
    }

    @Test
    void refusesAFileWithoutTheClassOfItsName() throws IOException {
        assertProblem(TOKEN.replace("Token", "Other"), "1:1");
        assertProblem(IMPORTS, "1:1");
    }

    @Test
    void refusesAParameterThatOnlyTheFilesCodeCouldRead() throws IOException {
        String withParameter = TOKEN.replace("int seen;", "Token(Settings settings) {} int seen;")
                + "record Settings(@Param(value = \"the mode\", byDefault = \"a\") Mode mode) {}\n";

        assertProblem(withParameter + "enum Mode { A { public String toString() { return \"a\"; } } }", "3:7");
        assertProblem(withParameter + "record Mode() { public static Mode parse(String s) { return null; } }", "3:7");
    }

    @Test
    void givesTheSameRunAndHashHoweverTheFileIsSaved() throws IOException {
        String text = TOKEN + "// Gödel\n";
        folder.write("Token.java", text);
        folder.expect(0, "run", "Token.java", "--html", "page.html");

        for (byte[] saved : List.of(
                ("\ufeff" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE),
                text.getBytes(Charset.forName("windows-1252")))) {
            Files.write(folder.path().resolve("Token.java"), saved);

            folder.run("replay", "page.html", "--run-programs").assertSays(0, "identical");
        }
    }

    @Test
    void findsAFileInAnotherFolderAndPackage() throws IOException {
        folder.write("week: 3/Token.java", "package course.week3; " + TOKEN);
        folder.write("week: 3/five.yaml", "{stop: {when: quiescent}, nodes: {n: {run: Token.java, count: 5}}}");
        folder.write("Token.java", MISCOUNTING_TOKEN);

        assertEquals(8, metric(folder.json(0, "run", "week: 3/Token.java"), "messages.sent"));
        assertEquals(5, metric(folder.json(0, "run", "week: 3/five.yaml"), "messages.sent"));
    }

    @Test
    void refusesTwoDifferentFilesOfOneName() throws IOException {
        folder.write("other/Token.java", MISCOUNTING_TOKEN);
        folder.write("both.yaml", "{stop: {at: 1s}, nodes: {a: {run: Token.java}, b: {run: other/Token.java}}}");

        folder.run("check", "both.yaml").assertSays(2, "a different file named Token.java");
    }

    @Test
    void aFolderWithJavaFilesDoesNotHideTheLabOfItsName() throws IOException {
        folder.write("bully/Token.java", TOKEN);

        folder.expect(0, "check", "bully");
    }

    @Test
    void servesTheJavaApi() {
        String file = folder.path().resolve("Token.java").toString();

        Scenario scenario = Scenario.parse("{stop: {when: quiescent}, nodes: {n: {run: '" + file + "', count: 5}}}");

        assertEquals(Status.PASS, ScenarioRun.of(scenario).outcome());
        assertEquals(1, scenario.claims().size());
    }

    @Test
    void saysWhereAFileCannotRun() throws IOException {
        folder.write("class.yaml", "{stop: {at: 1s}, nodes: {n: {run: Token.java}}}");
        folder.below("ann");

        assertTrue(folder.expect(2, "grade", "Token.java", "ann").complaints().contains("does not take Java files"));
        assertTrue(folder.expect(2, "grade", "class.yaml", "ann").complaints().contains("does not take Java files"));
        assertTrue(folder.expect(2, "run", "Token.java", "--html", "page.html", "--live")
                .complaints()
                .contains("remove --live"));
    }
}
