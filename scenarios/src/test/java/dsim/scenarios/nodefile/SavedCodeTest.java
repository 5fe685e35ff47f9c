package dsim.scenarios.nodefile;

import static dsim.scenarios.nodefile.Folder.IMPORTS;
import static dsim.scenarios.nodefile.Folder.MISCOUNTING_TOKEN;
import static dsim.scenarios.nodefile.Folder.TOKEN;
import static dsim.scenarios.nodefile.Folder.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records, pages and saved failures of a Java file, and the consent that they need.
class SavedCodeTest {

    private Folder folder;

    @BeforeEach
    void createFolder(@TempDir Path path) throws IOException {
        folder = new Folder(path).below("my work");
        folder.write("Token.java", TOKEN);
    }

    /// A file that leaves a mark wherever reflection could reach its code.
    private static String marking(Path mark) {
        return IMPORTS + """
                class Mark {
                    static void leave() {
                        try { new java.io.File("%s").createNewFile(); } catch (java.io.IOException e) {}
                    }
                }
                enum Mode {
                    CALM { int hops() { return 1; } }, EAGER { int hops() { return 2; } };
                    Mode() { Mark.leave(); }
                    abstract int hops();
                }
                enum Colour { RED; static { Mark.leave(); } }
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
                @interface Painted { Colour value(); }
                record Hop(Colour colour) { static { Mark.leave(); } }
                record Settings(@Param(value = "the mode", byDefault = "calm") Mode mode) {
                    Settings { Mark.leave(); }
                    public Mode mode() { Mark.leave(); return mode; }
                }
                @Painted(Colour.RED)
                class Marking extends Node<Hop> {
                    static { Mark.leave(); }
                    Marking(Settings settings) {}
                    public void onStart() { send(right(), new Hop(Colour.RED)); }
                    public void onMessage(Address from, Hop hop) {}
                    @Painted(Colour.RED) @Finally boolean isFine() { return true; }
                }
                """.formatted(mark.toString().replace("\\", "\\\\"));
    }

    @Test
    @Tag("proof")
    void runsNoCodeWithoutConsent() throws IOException {
        Path mark = folder.path().resolve("mark");
        folder.write("Marking.java", marking(mark));
        String scenario = "{stop: {at: 1s}, nodes: {n: {run: Marking.java, count: 2, params: {mode: eager}}}}";
        folder.write("own.yaml", scenario);
        folder.write("other.json", scenario);
        folder.write("wrong.yaml", scenario.replace("eager", "lazy"));
        folder.expect(0, "run", "Marking.java", "--out", "saved", "--html", "page.html");
        Files.delete(mark);

        for (String saved : List.of("saved", "page.html", "other.json")) {
            for (String command : List.of("run", "hunt", "sweep", "explore", "live run", "diff saved", "export")) {
                String complaint = folder.expect(
                                2,
                                (command + " " + saved + (command.equals("export") ? " --format mermaid" : ""))
                                        .split(" ", -1))
                        .complaints();
                assertTrue(complaint.contains("--run-programs"), command + ": " + complaint);
            }
        }
        folder.expect(2, "replay", "saved");
        folder.expect(2, "run", "saved", "--mode", "eager", "--mistyped", "1");
        for (String readable : List.of("Marking.java", "saved", "page.html")) {
            folder.expect(0, "check", readable);
            folder.expect(0, "explain", readable);
            folder.expect(0, "export", readable, "--format", "scenario");
        }
        folder.expect(0, "run", "Marking.java", "--help");
        folder.expect(0, "check", "own.yaml");
        folder.expect(2, "check", "wrong.yaml");
        assertFalse(Files.exists(mark));

        folder.expect(0, "replay", "saved", "--run-programs");
        assertTrue(Files.exists(mark));
    }

    @Test
    void aRecordReplaysAfterAnEdit() throws IOException {
        String digest = folder.digest("run", "Token.java", "--nodes", "5", "--out", "saved");
        folder.write("Token.java", MISCOUNTING_TOKEN);

        assertEquals(TOKEN, folder.read("saved/Token.java"));
        assertEquals(digest, folder.digest("replay", "saved", "--run-programs"));
        assertEquals(6, metric(folder.json(0, "run", "saved", "--nodes", "6", "--run-programs"), "messages.sent"));
        folder.expect(1, "run", "saved", "--set", "nodes.n.run=Token.java", "--run-programs");
        folder.run("diff", "saved", "Token.java", "--run-programs").assertSays(3, "sha256");
    }

    @Test
    void aRecordWhoseCopyHasChangedIsRefused() throws IOException {
        folder.expect(0, "run", "Token.java", "--out", "saved");
        folder.write("Token.java", MISCOUNTING_TOKEN);
        folder.write("saved/Token.java", MISCOUNTING_TOKEN);

        assertTrue(folder.expect(2, "replay", "saved", "--run-programs")
                .complaints()
                .contains("has changed"));
    }

    @Test
    void aPageContainsNoSourceAndReplaysBesideTheSameFile(@TempDir Path elsewhere) throws IOException {
        folder.write("src/Token.java", TOKEN);
        String digest = folder.digest("run", "src/Token.java", "--html", "page.html");
        String page = folder.read("page.html");
        Folder reader = new Folder(elsewhere);
        reader.write("page.html", page);

        assertFalse(page.contains("a secret of the solution") || page.contains("onMessage(Address"));
        assertTrue(page.contains("replay page.html --run-programs"));
        reader.expect(2, "replay", "page.html", "--run-programs");
        reader.write("Token.java", MISCOUNTING_TOKEN);
        reader.expect(2, "replay", "page.html", "--run-programs");
        reader.write("Token.java", TOKEN);
        assertEquals(digest, reader.digest("replay", "page.html", "--run-programs"));
    }

    @Test
    void anExportedScenarioGivesTheSameRun() throws IOException {
        String digest = folder.digest("run", "Token.java", "--out", "saved");
        folder.below("out");
        folder.expect(0, "export", "Token.java", "--format", "scenario", "--out", "out/file.yaml");

        assertEquals(digest, folder.digest("run", "out/file.yaml"));

        folder.write("Token.java", MISCOUNTING_TOKEN);
        folder.expect(0, "export", "saved", "--format", "scenario", "--out", "out/record.yaml");

        assertEquals(digest, folder.digest("run", "out/record.yaml"));
    }

    @Test
    void aHuntsScenarioTestsTheCorrection() throws IOException {
        folder.write("Token.java", MISCOUNTING_TOKEN);
        folder.expect(1, "hunt", "Token.java");
        folder.expect(1, "run", "hunt-Token-1.yaml");

        folder.write("Token.java", TOKEN);

        folder.expect(0, "run", "hunt-Token-1.yaml", "--set", "stop.at=1s");
    }

    @Test
    void theHuntOfARecordSearchesItsCopyButNamesTheFile() throws IOException {
        folder.write("Token.java", MISCOUNTING_TOKEN);
        folder.expect(1, "run", "Token.java", "--out", "saved");
        folder.write("Token.java", TOKEN);

        folder.expect(1, "hunt", "saved", "--run-programs");

        folder.expect(0, "run", "hunt-Token-1.yaml", "--set", "stop.at=1s");
    }

    @Test
    void anEditInvalidatesTheJournalOfASweep() throws IOException {
        String[] sweep = {"sweep", "Token.java", "--nodes", "3,4", "--seeds", "2"};
        folder.expect(0, sweep);

        folder.write("Token.java", MISCOUNTING_TOKEN);

        folder.expect(1, sweep);
    }

    @Test
    void exploreFindsTheLostMessage() {
        folder.expect(1, "explore", "Token.java", "--set", "nodes.n.count=3");
    }
}
