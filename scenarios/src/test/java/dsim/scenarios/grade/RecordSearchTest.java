package dsim.scenarios.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.replay.RecordedRun;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A teacher names the folder `in`, and gets one row for each record below it.
class RecordSearchTest {

    private static final String SCENARIO = "bully-coordinator-collapses";

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void setUp() {
        shell = Shell.in(directory);
    }

    private Path place(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return file;
    }

    private void handIn(int seed, String option, String name) throws IOException {
        place(name);
        shell.run("run", SCENARIO, "--seed", Integer.toString(seed), option, name)
                .assertSays(ExitCode.OK);
    }

    private Shell.Said verify(String folder) {
        return shell.run("replay", folder, "--against", SCENARIO, "--json", "--csv", "verified.csv");
    }

    private static List<Map<?, ?>> rows(Shell.Said said) throws BrokenRecordException {
        List<?> rows = (List<?>) JsonReader.object(said.out()).get("records");
        return rows.stream().<Map<?, ?>>map(row -> (Map<?, ?>) row).toList();
    }

    private static List<String> results(Shell.Said said) throws BrokenRecordException {
        return rows(said).stream()
                .map(row -> row.get("record") + " " + row.get("isAccepted"))
                .toList();
    }

    private static List<String> leftOut(Shell.Said said) {
        return Pattern.compile("left out '(.*?)'")
                .matcher(said.complaints())
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    @Test
    void findsPagesRunFoldersAndRenamedRecords() throws Exception {
        handIn(1, "--html", "in/ada.html");
        handIn(2, "--out", "in/bob");
        handIn(3, "--html", "in/Cy_17_assignsubmission_file_/run.html");
        handIn(4, "--out", "dee");
        Files.copy(directory.resolve("dee/run.json"), place("in/dee.json"));
        Files.writeString(place("in/answers.txt"), "p7");
        Files.writeString(place("in/__MACOSX/._ada.html"), "\0\5");

        assertThat(results(verify("in")))
                .containsExactly(
                        "in/Cy_17_assignsubmission_file_/run.html true",
                        "in/ada.html true",
                        "in/bob true",
                        "in/dee.json true");
    }

    @Test
    void takesAFolderWithARunJsonForThatRun() throws Exception {
        handIn(1, "--out", "in");
        handIn(2, "--html", "in/other.html");

        assertThat(results(verify("in"))).containsExactly("in true");
    }

    @Test
    void failsAFolderWithoutRecords() throws Exception {
        place("in/nothing");

        assertThat(results(verify("in"))).containsExactly("in false");
    }

    @Test
    void leavesOutPagesWithoutARecordAndTheRunsBesideARecordedPage() throws Exception {
        handIn(1, "--html", "in/ada/page.html");
        handIn(1, "--out", "in/ada/dsim-runs/first");
        Files.writeString(place("in/bob/onlinetext.html"), "<!DOCTYPE html><html><body>p7</body></html>");
        handIn(2, "--out", "in/bob/dsim-runs/first");

        Shell.Said said = verify("in");

        assertThat(results(said)).containsExactly("in/ada/page.html true", "in/bob/dsim-runs/first true");
        assertThat(said.err()).contains("'in/ada/dsim-runs'", "'in/bob/onlinetext.html'");
    }

    @Test
    @Tag("proof")
    void leavesOutThePagesOfHuntAndExploreWhateverTheirNames() throws Exception {
        handIn(1, "--out", "in/ada/dsim-runs/first");
        handIn(2, "--out", "in/bob/dsim-runs/first");
        Shell.in(directory.resolve("in/ada"))
                .run("hunt", "bully-bug-old-leader", "--seeds", "18..18", "--html", "bug.html")
                .assertSays(ExitCode.FAILED);
        Shell.in(directory.resolve("in/bob"))
                .run("explore", "bully-bug-no-repeat", "--html", "run.html")
                .assertSays(ExitCode.FAILED);
        handIn(3, "--html", "in/cy/hunt-mine.html");

        Shell.Said said = verify("in");

        assertThat(results(said))
                .containsExactly(
                        "in/ada/dsim-runs/first true", "in/bob/dsim-runs/first true", "in/cy/hunt-mine.html true");
        assertThat(said.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(leftOut(said))
                .containsExactly(
                        "in/ada/bug.html",
                        "in/ada/hunt-bully-bug-old-leader-18.html",
                        "in/bob/explore-bully-bug-no-repeat.html",
                        "in/bob/run.html");
    }

    @Test
    void namesEachArchiveAndNoOtherFile() throws Exception {
        handIn(1, "--html", "in/ada.html");
        for (String name : List.of("bob/lab.ZIP", "cy.tar.gz", "dee.7z", "zip", "eve.zip/notes.txt")) {
            Files.writeString(place("in/" + name), "PK");
        }

        Shell.Said said = verify("in");

        assertThat(results(said)).containsExactly("in/ada.html true");
        assertThat(leftOut(said)).containsExactly("in/bob/lab.ZIP", "in/cy.tar.gz", "in/dee.7z");
    }

    @Test
    void failsAnyOtherCopyOfASeedAndShowsNoAnswerForIt() throws Exception {
        handIn(1, "--html", "in/ada.html");
        handIn(1, "--out", "in/bob/dsim-runs/first");

        Shell.Said said = verify("in");

        assertThat(results(said)).containsExactly("in/ada.html false", "in/bob/dsim-runs/first false");
        assertThat(rows(said)).allMatch(row -> "".equals(row.get("answer")));
    }

    @Test
    void followsNoLink() throws Exception {
        handIn(1, "--html", "in/ada.html");
        handIn(2, "--html", "outside/page.html");
        handIn(3, "--out", "outside/run");
        handIn(4, "--out", "in/log");
        Files.createSymbolicLink(place("in/page.html"), directory.resolve("outside/page.html"));
        Files.createSymbolicLink(place("in/folder"), directory.resolve("outside"));
        Files.createSymbolicLink(place("in/run/run.json"), directory.resolve("outside/run/run.json"));
        Files.createSymbolicLink(place("in/log/events.jsonl"), directory.resolve("outside/page.html"));

        Shell.Said said = verify("in");

        assertThat(results(said)).containsExactly("in/ada.html true");
        assertThat(said.err()).contains("'in/page.html'", "'in/folder'", "'in/run/run.json'", "'in/log/run.json'");
    }

    /// A page never has an event log. A record has one, even if it is named like a page.
    @Test
    void leavesOutARecordButNoPageBesideALinkedLog() throws Exception {
        handIn(1, "--html", "in/ada.html");
        handIn(2, "--out", "outside");
        Files.copy(directory.resolve("outside/run.json"), place("in/bob.html"));
        Files.createSymbolicLink(place("in/events.jsonl"), directory.resolve("outside/run.json"));

        Shell.Said said = verify("in");

        assertThat(results(said)).containsExactly("in/ada.html true");
        assertThat(leftOut(said)).containsExactly("in/bob.html", "in/events.jsonl");
    }

    @Test
    void failsOnlyTheRowsOfDamagedAndHugeFiles() throws Exception {
        handIn(1, "--html", "in/ada.html");
        String page = Files.readString(directory.resolve("in/ada.html"));
        int record = page.indexOf("dsim-record");
        Files.writeString(place("in/cut-early.html"), page.substring(0, record - 100));
        Files.writeString(place("in/cut-late.html"), page.substring(0, record + 100));
        Files.writeString(place("in/empty.html"), "");
        Files.writeString(place("in/folder/run.json"), "{");
        Files.writeString(place("in/huge.html"), "<!DOCTYPE html>");
        try (RandomAccessFile huge = new RandomAccessFile(place("in/huge.html").toFile(), "rw")) {
            huge.setLength((RecordedRun.MEBIBYTES_MAX + 1L) << 20);
        }
        Files.writeString(place("in/moodle_run.json"), "nonsense");

        assertThat(results(verify("in")))
                .containsExactly(
                        "in/ada.html true",
                        "in/cut-early.html false",
                        "in/cut-late.html false",
                        "in/empty.html false",
                        "in/folder false",
                        "in/huge.html false",
                        "in/moodle_run.json false");
    }

    @Test
    void showsTheLastLeaderAndTheAnswerOfTheRun() throws Exception {
        String run = shell.run("run", SCENARIO, "--out", "in/ada", "--json").out();
        List<?> sentences = (List<?>) JsonReader.object(run).get("answer");

        String answer = String.valueOf(rows(verify("in")).getFirst().get("answer"));

        assertThat(answer).startsWith("At the end, p9 leads."); // the highest of ten nodes has crashed
        assertThat(sentences).isNotEmpty().allMatch(sentence -> answer.contains(sentence.toString()));
        assertThat(Files.readAllLines(directory.resolve("verified.csv")).getFirst())
                .endsWith(",reason,answer");
        shell.run("replay", "in", "--against", SCENARIO, "--details").assertSays(ExitCode.OK, "p9 leads");
    }

    @Test
    void keepsTheTextOfARecordAsTextInASpreadsheet() throws Exception {
        handIn(1, "--out", "=1+1");
        Path file = directory.resolve("=1+1/run.json");
        Files.writeString(file, Files.readString(file).replaceFirst("(?<=\\\\n)seed: \\S+?(?=\\\\n)", "seed: =2+2"));

        verify("=1+1");

        assertThat(Files.readAllLines(directory.resolve("verified.csv")).get(1)).startsWith("'=1+1,'=2+2,false,");
    }
}
