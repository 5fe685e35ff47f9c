package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.hash.Hashing;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.run.record.RunRecord;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Files that the releases wrote, and what becomes of files in the hands of users.
class StoredFilesTest {

    private static final String FIRST = "d5c1349";
    private static final String SECOND = "f74f4d45";
    private static final String THIRD = "0.2.0";
    private static final String FOURTH = "0.3.0";
    private static final String FIFTH = "0.4.0";
    private static final String SIXTH = "0.5.0";
    private static final String SEVENTH = "0.6.0";
    private static final String EIGHTH = "0.7.0";
    private static final String NINTH = "0.8.0";
    private static final String TENTH = "0.9.0";
    private static final String ELEVENTH = "0.10.0";
    private static final String TWELFTH = "0.11.0";
    private static final String THIRTEENTH = "0.12.0";
    private static final String FOURTEENTH = "0.13.0";
    private static final String FIFTEENTH = "0.14.0";
    private static final String SIXTEENTH = "0.15.0";
    private static final String SEVENTEENTH = "0.16.0";
    private static final String EIGHTEENTH = "0.17.0";
    private static final String NINETEENTH = "0.18.0";
    private static final String TWENTIETH = "0.19.0";
    private static final String TWENTY_FIRST = "0.20.0";
    private static final String TWENTY_SECOND = "0.21.0";
    private static final String TWENTY_THIRD = "0.22.0";
    private static final String TWENTY_FOURTH = "0.23.0";
    private static final String TWENTY_FIFTH = "0.24.0";
    private static final String TASK = SECOND + "/three.yaml";

    /// The files of each release that replay as identical, and need no program.
    private static final ImmutableListMultimap<String, String> REPLAYABLE =
            ImmutableListMultimap.<String, String>builder()
                    .putAll(SECOND, "three", "three/events.jsonl", "dropped-bytes", "pair.rec", "gcd-seven-join.rec")
                    .putAll(
                            THIRD,
                            "three",
                            "pair.rec",
                            "chord-paper-ring",
                            "raft-bug-stale-read",
                            "bully-announcements-cross")
                    .putAll(FOURTH, "three", "pair.rec", "bitcoin-tampered-block", "torrent-seed-leaves")
                    .putAll(
                            FIFTH,
                            "three",
                            "three/events.jsonl",
                            "pair.rec",
                            "bully-partition-heals",
                            "file-transfer-loss")
                    .putAll(SIXTH, "three", "three/events.jsonl", "pair.rec", "raft-leader-crash", "tcp-timeout")
                    .putAll(
                            SEVENTH,
                            "three",
                            "three/events.jsonl",
                            "pair.rec",
                            "new-faults",
                            "arbitrage-three-step-loops")
                    .putAll(EIGHTH, "three", "three/events.jsonl", "as-planned.rec", "storm", "storm-beside-plan")
                    .putAll(
                            NINTH,
                            "three",
                            "three/events.jsonl",
                            "as-planned.rec",
                            "storm-beside-plan",
                            "new-keys",
                            "berkeley-four-production-lines")
                    .putAll(
                            TENTH,
                            "three",
                            "three/events.jsonl",
                            "as-planned.rec",
                            "storm-beside-plan",
                            "new-keys",
                            "price-file",
                            "arbitrage-bellman-ford",
                            "bitcoin-lab",
                            "gcd-birthday-election")
                    .putAll(
                            ELEVENTH,
                            "three",
                            "three/events.jsonl",
                            "with-network.rec",
                            "storm-beside-plan",
                            "price-file",
                            "gossip-lab",
                            "chord-lab",
                            "berkeley-lab",
                            "election-under-loss")
                    .putAll(
                            TWELFTH,
                            "three",
                            "short-options",
                            "storm-beside-plan",
                            "price-file",
                            "gossip-lab",
                            "chord-lab",
                            "cristian-lab",
                            "berkeley-lab",
                            "gcd-birthday-election",
                            "election-under-loss")
                    .putAll(
                            THIRTEENTH,
                            "three",
                            "arbitrage-slow-line",
                            "cristian-ntp",
                            "chord-larger",
                            "ring-restart",
                            "changed-record",
                            "recorded-market")
                    .putAll(FOURTEENTH, "three", "changed-record", "kept-time")
                    .putAll(FIFTEENTH, "three", "added-fault", "measured-latencies")
                    .putAll(
                            SIXTEENTH,
                            "three",
                            "new-keys",
                            "inputs",
                            "raft-leader-crash",
                            "clocks-four-production-lines")
                    .putAll(
                            SEVENTEENTH,
                            "three",
                            "berkeley-times",
                            "cristian-time",
                            "chord-ids",
                            "ring-ids",
                            "bully-ids",
                            "shortened")
                    .putAll(
                            EIGHTEENTH,
                            "three",
                            "three/events.jsonl",
                            "ring-ids",
                            "bully-ids",
                            "shortened",
                            "gcd-connections-fail")
                    .putAll(NINETEENTH, "three", "three/events.jsonl", "berkeley-times", "chord-ids", "shortened")
                    .putAll(TWENTIETH, "three", "three/events.jsonl", "split-brain")
                    .putAll(TWENTY_FIRST, "three", "three/events.jsonl", "three.html", "late-listed-node")
                    .putAll(TWENTY_SECOND, "three", "three/events.jsonl", "three.html", "unix-times")
                    .putAll(TWENTY_THIRD, "three", "three/events.jsonl", "three.html")
                    .putAll(TWENTY_FOURTH, "three", "three/events.jsonl", "three.html")
                    .putAll(TWENTY_FIFTH, "three", "three/events.jsonl", "three.html", "election-under-loss")
                    .build();

    @TempDir
    private Path directory;

    /// Runs a command, after it has provided the files that the arguments name.
    private Shell.Said run(String... arguments) {
        Stream.of(arguments).forEach(this::provide);
        return Shell.in(directory).run(arguments);
    }

    /// Resolves a path. At the first use of a release's folder, it copies that release. The folder `now` gets a new
    /// run.
    private synchronized Path provide(String path) {
        String folder = Splitter.on('/').splitToList(path).getFirst();
        Path source = Path.of("src/test/resources/releases", folder, "files");
        if (Files.notExists(directory.resolve(folder))) {
            if (folder.equals("now")) {
                provide(TASK);
                Shell.in(directory).run("run", TASK, "--log", "json", "--out", folder);
            } else if (Files.isDirectory(source)) {
                copy(source, directory.resolve(folder));
            }
        }
        return directory.resolve(path);
    }

    private static void copy(Path source, Path target) {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Stream<Path> recent() {
        return replayable().filter(StoredReleases::isRecent);
    }

    static Stream<Path> older() {
        return replayable().filter(file -> !StoredReleases.isRecent(file));
    }

    private static Stream<Path> replayable() {
        return REPLAYABLE.entries().stream().map(file -> Path.of(file.getKey(), file.getValue()));
    }

    @ParameterizedTest
    @MethodSource("recent")
    void ofRecentReleasesReplayAsIdentical(Path file) {
        run("replay", file.toString()).assertSays(ExitCode.OK, "identical: ");
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("older")
    void ofOlderReleasesReplayAsIdentical(Path file) {
        run("replay", file.toString()).assertSays(ExitCode.OK, "identical: ");
    }

    /// The clocks show 15:00, 14:50 and 15:25, so their average is 15:05.
    @Test
    void keepTheClocksOfABerkeleyExercise() {
        JsonNode report = identicalReplay(EIGHTEENTH, "berkeley-times");

        assertEquals(5 * 60, report.at("/round/0/correction").asDouble(), 1e-3);
        assertEquals(15 * 60, report.at("/round/1/correction").asDouble(), 1e-3);
        assertEquals(-20 * 60, report.at("/round/2/correction").asDouble(), 1e-3);
        assertTrue(
                report.at("/answer/0").asString().contains("15:05:00"),
                report.at("/answer/0").asString());
    }

    /// The server answers 10:54:28.342, the round trip takes 20 ms, and a message needs at least 8 ms. The user has
    /// given the phone's clock but not the laptop's, so the answer is only about the phone.
    @Test
    void keepTheClocksOfACristianExercise() {
        String answer =
                identicalReplay(EIGHTEENTH, "cristian-time").at("/answer/0").asString();

        assertTrue(answer.contains("10:54:28.352 ± 2 ms"), answer);
        assertTrue(answer.contains("phone"), answer);
        assertFalse(answer.contains("laptop"), answer);
    }

    /// The ring has the identifiers 2, 7 and 12. Each key belongs to the next identifier, so 15 wraps around to 2.
    @Test
    void keepAListOfKeysAndTheirValue() {
        JsonNode report = identicalReplay(EIGHTEENTH, "chord-keys");

        assertEquals(
                List.of("6 at n2 (7)", "10 at n3 (12)", "15 at n1 (2)"),
                report.path("chordRequests")
                        .valueStream()
                        .filter(request -> request.path("result").asString().equals("ripe"))
                        .map(get -> get.path("key").asString() + " at "
                                + get.path("owner").asString())
                        .toList());
    }

    /// The limit is 8 h for each GiB, rounded up to whole hours, so 257 MiB is the first size that raises it above 2 h.
    /// The server sends the file at 10 Mbit/s.
    @Test
    void keepATimeLimitThatFollowsTheSize() {
        JsonNode report = identicalReplay(EIGHTEENTH, "large-file");

        assertEquals("300s..3h", report.at("/overrides/stop.done-between").asString());
        assertEquals(
                257 * 8.0 * (1 << 20) / 10e6,
                report.at("/clients/1/longestTime").asDouble(),
                1);
    }

    /// Cristian's client begins 40 s ahead, and both of its messages take equally long, so no error remains. Berkeley's
    /// three clocks begin 0 s, 40 s and -10 s ahead, so they all end 10 s ahead.
    @ParameterizedTest
    @CsvSource({
        "0.17.0, printed-time, 1, 0",
        "0.17.0, printed-average, 3, 10",
        "0.18.0, printed-average, 3, 10",
        "0.19.0, printed-average, 3, 10"
    })
    void includeProgramsThatPrintTheirClocks(String release, String name, int clocks, double secondsAhead) {
        PythonLab.assumePython();

        JsonNode times = identicalReplay(release, name, "--run-programs").path("printedTimes");

        assertEquals(clocks, times.size());
        for (JsonNode time : times) {
            assertEquals(secondsAhead, time.required("error").asDouble(), 0.002);
        }
    }

    /// Each of the three nodes prints its successor and four fingers.
    @Test
    void includeProgramsThatPrintTheirSuccessors() {
        PythonLab.assumePython();

        JsonNode check =
                identicalReplay(EIGHTEENTH, "printed-fingers", "--run-programs").at("/checks/0");

        assertEquals("finally successors-right", check.path("name").asString());
        assertEquals(3 * (1 + 4), check.at("/judged/count").asInt());
    }

    /// The saved clocks show 0:50, 1:10 and 1:00. If the second clock shows 1:20 instead, their average is 1:03:20.
    @Test
    void keepTheOtherClocksIfOneClockChanges() {
        Shell.Said said = run("run", NINETEENTH + "/berkeley-times", "--clock", "kmc=1:20", "--json");

        JsonNode round = JsonMapper.shared().readTree(said.out()).path("round");
        assertEquals(800, round.at("/0/correction").asDouble(), 1e-3);
        assertEquals(-1000, round.at("/1/correction").asDouble(), 1e-3);
        assertEquals(200, round.at("/2/correction").asDouble(), 1e-3);
    }

    /// Of ten processes, p1 crashes and p5 starts. So p5 to p2 each ask all smaller numbers, and p2 tells all others.
    @Test
    void keepTheCrashOfTheSmallestCoordinator() {
        JsonNode messages = identicalReplay(NINETEENTH, "bully-smallest").at("/metrics/messages.by-type");

        assertEquals(4 + 3 + 2 + 1, messages.required("Election").asInt());
        assertEquals(9, messages.required("Coordinator").asInt());
    }

    /// The client waits 10 s for a silent member, so dsim has lengthened the run.
    @Test
    void keepTheTimeForAWaitingClient() {
        assertEquals(
                "16s",
                identicalReplay(NINETEENTH, "patient-client")
                        .at("/overrides/stop.at")
                        .asString());
    }

    /// The server sends 2 MiB to each of 20 clients, at 10 Mbit/s in all.
    @Test
    void keepTheDistributionTimeOfAGroup() {
        JsonNode metrics = identicalReplay(NINETEENTH, "group-times").path("metrics");

        assertEquals(
                20 * 2 * 8.0 * (1 << 20) / 10e6,
                metrics.required("distribution.time.client").asDouble(),
                0.5);
    }

    /// The starter and each higher running process ask all higher processes, and each winner tells all others. So p5 of
    /// eight causes 3 + 2 + 1 questions, and p1 of ten causes 9 + ... + 1, without the five questions of the crashed
    /// p5.
    @ParameterizedTest
    @CsvSource({"coordinator-returns, 6, 14", "starter-crashes, 40, 9", "set-after-ids, 1, 3"})
    void keepTheUsersChangesOfTheTextbooksBully(String name, int questions, int announcements) {
        JsonNode messages = identicalReplay(TWENTIETH, name).at("/metrics/messages.by-type");

        assertEquals(questions, messages.required("Election").asInt());
        assertEquals(announcements, messages.required("Coordinator").asInt());
    }

    /// The page and the folder were written by the same run.
    @Test
    void includeAPageThatIsASavedRun() throws IOException {
        String digest = JsonMapper.shared()
                .readTree(read(TWENTY_FIRST + "/three/run.json"))
                .required("digest")
                .asString();

        assertEquals(
                digest,
                identicalReplay(TWENTY_FIRST, "three.html").required("digest").asString());
        run("replay", TWENTY_FIRST + "/three.html", "--against", TASK)
                .assertSays(ExitCode.OK, "1 of 1 records accepted");
    }

    /// The leader announces itself to the two other programs, in texts that end with a zero byte.
    @Test
    void keepTheLinksOfZeroEndedTexts() {
        PythonLab.assumePython();

        JsonNode report = identicalReplay(TWENTY_FIRST, "zero-ended-rule", "--run-programs");

        assertEquals(2, report.at("/metrics/overlay.edges/value").asInt());
    }

    /// Its rule makes the sender of a padded word the leader. The same record of 0.20.0 lacks that observation.
    @Test
    void keepTheRuleOfAPaddedWord() {
        PythonLab.assumePython();

        Shell.in(provide(TWENTY_SECOND))
                .run("replay", "padded-rule", "--run-programs")
                .assertSays(ExitCode.OK, "identical: ");
    }

    @Test
    void includeThePageOfAHunt() {
        Shell.Said said = run("replay", TWENTY_THIRD + "/hunt-election-1.html", "--json");

        JsonNode report = JsonMapper.shared().readTree(said.out());
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        assertEquals("fail", report.path("verdict").asString());
    }

    /// In each round, each link carries a message in both directions. A grid of nine nodes has 12 links, and runs for
    /// five rounds. The graph of the campus has four links, and runs for four rounds, although a node restarts.
    @ParameterizedTest
    @CsvSource({"census-grid, 9, 120", "census, 4, 32", "census.html, 4, 32"})
    void includeAnAlgorithmInOneJavaFile(String name, int nodes, int messages) {
        JsonNode metrics = identicalReplay(TWENTY_FIFTH, name, "--run-programs").path("metrics");

        assertEquals(nodes * nodes, metrics.required("known").asInt());
        assertEquals(messages, metrics.required("messages.sent").asInt());
    }

    @Test
    void includeALiveRunOfAJavaFile() {
        identicalReplay(TWENTY_FIFTH, "census.rec", "--run-programs");
    }

    /// Its check demands that the child has imported the script again, as it does since edition 9.
    @Test
    void includeASpawnedChildOfAPythonProgram() {
        PythonLab.assumePython();

        identicalReplay(TWENTY_FIFTH, "spawned", "--run-programs");
    }

    /// Replays a record, asserts that the replay is identical and passes, and returns its JSON report.
    private JsonNode identicalReplay(String release, String... arguments) {
        Shell.Said said = Shell.in(provide(release))
                .run(Stream.concat(Stream.of("replay", "--json"), Stream.of(arguments))
                        .toArray(String[]::new));
        said.assertSays(ExitCode.OK, "identical: ");
        JsonNode report = JsonMapper.shared().readTree(said.out());
        assertEquals("pass", report.path("verdict").asString());
        return report;
    }

    @ParameterizedTest
    @CsvSource({"0.16.0, dead-peer", "0.16.0, new-port", "0.17.0, dead-peer", "0.17.0, new-port"})
    void includeProgramsThatReportDeadPeers(String release, String name) {
        PythonLab.assumePython();

        Shell.in(provide(release)).run("replay", name, "--run-programs").assertSays(ExitCode.OK, "identical: ");
    }

    /// The calls of [PublicInterfaceTest] run no program, so they cannot keep these released fields.
    @Test
    void keepTheReportsOfCrashedPeersInJson() {
        PythonLab.assumePython();

        String json = Shell.in(provide(SEVENTEENTH))
                .run("run", "dead-peer.yaml", "--json")
                .out();

        JsonNode report = JsonMapper.shared().readTree(json).at("/crashReports/0");
        assertEquals("p1", report.path("reporter").asString());
        assertEquals("p3", report.path("dead").asString());
        assertEquals(15e9, report.path("at").asDouble(), 0.1e9);
        assertEquals(10e9, report.path("delay").asDouble(), 0.1e9);
    }

    /// The scenario lasts 4 s, and the later of the two added faults ends at 6 s.
    @Test
    void includeTheEditsOfARecord() {
        run("run", FOURTEENTH + "/changed-record", "--crash", "p1@5s+1s")
                .assertSays(ExitCode.OK, "10.000 s of virtual time");
    }

    @Test
    void nameTheCorrectionOfAnswersThatWereDecodedAsRequests() {
        run("replay", ELEVENTH + "/cristian-lab").assertSays(ExitCode.DIVERGED, "dsim, revision 18");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FIFTH,
                SIXTH,
                SEVENTH,
                EIGHTH,
                NINTH,
                TENTH,
                ELEVENTH,
                TWELFTH,
                THIRTEENTH,
                FOURTEENTH,
                FIFTEENTH,
                SIXTEENTH,
                SEVENTEENTH,
                EIGHTEENTH,
                NINETEENTH,
                TWENTIETH,
                TWENTY_FIRST,
                TWENTY_SECOND,
                TWENTY_THIRD,
                TWENTY_FOURTH,
                TWENTY_FIFTH
            })
    @Tag("proof")
    void includeAProgram(String release) {
        PythonLab.assumePython();

        Shell.in(provide(release)).run("replay", "exchange", "--run-programs").assertSays(ExitCode.OK, "identical: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                THIRD,
                FOURTH,
                FIFTH,
                SIXTH,
                SEVENTH,
                EIGHTH,
                NINTH,
                TENTH,
                ELEVENTH,
                TWELFTH,
                THIRTEENTH,
                FOURTEENTH,
                FIFTEENTH,
                SIXTEENTH,
                SEVENTEENTH,
                EIGHTEENTH,
                NINETEENTH,
                TWENTIETH,
                TWENTY_FIRST,
                TWENTY_SECOND,
                TWENTY_THIRD,
                TWENTY_FOURTH,
                TWENTY_FIFTH
            })
    void includeAJournalThatOpens(String release) {
        run("replay", release + "/journal.jsonl")
                .assertSays(ExitCode.DIVERGED, "Journal of 3 runs by dsim " + release, "3 PASS 99");
    }

    @Test
    void areRejectedForAChangedSystemRatherThanForTheirEnd() {
        run("run", "bully-smallest-wins", "--set", "stop.at=25s", "--set", "network.latency=6ms", "--out", "changed");

        run("replay", "changed", "--against", "bully-smallest-wins").assertSays(ExitCode.FAILED, "network.latency");
    }

    @Test
    void areAcceptedWithTheSimpleTcpOnlyIfTheirReleaseHadNoOther() {
        run("run", "torrent-seed-leaves", "--set", "network.tcp=simple", "--out", "simple");

        run("replay", FOURTH + "/torrent-seed-leaves", "simple", "--against", "torrent-seed-leaves")
                .assertSays(ExitCode.FAILED, "1 of 2 records accepted", "another scenario: network.tcp");
    }

    @Test
    void areKeptByTheSameRunWithTheSimpleTcp() {
        run("run", TASK, "--set", "network.tcp=simple", "--out", SECOND + "/three")
                .assertSays(ExitCode.OK, "(unchanged)");
    }

    @ParameterizedTest
    @ValueSource(strings = {SECOND + "/three", FOURTH + "/three", TWELFTH + "/gossip-lab", "now"})
    void areTakenAsScenarios(String record) {
        run("run", record + "/run.json").assertSays(ExitCode.OK, "the same events as the saved run");
        run("replay", record, "--until", "10ms").assertSays(ExitCode.OK, "identical up to here");
    }

    @Test
    void thatThisBuildDoesNotRepeatShowNoStateAndWarnOfTheComparison() {
        run("replay", FIRST + "/three", "--until", "10ms").assertSays(ExitCode.DIVERGED);
        run("run", FIRST + "/three", "--latency", "7ms").assertSays(ExitCode.OK, "Even without a change");
    }

    @Test
    void ofTheFirstReleaseStandBesideANewRun() {
        run("replay", FIRST + "/three")
                .assertSays(
                        ExitCode.DIVERGED,
                        "reproduced by dsim 0.1.0, commit d5c1349",
                        "verdict pass pass",
                        "eventually leader-agreed after start passed passed",
                        "crash leader.affected 1 1",
                        "election.count.elections 5 5",
                        "messages.by-type.Ok 4 4",
                        "all 96 events of the log recur");
    }

    @Test
    void areNotComparedByValuesThatTheyLack() {
        String report = run("replay", FIRST + "/three").out();

        assertTrue(report.contains("messages.sent"), report);
        assertFalse(report.contains("messages.in-flight"), report);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pair", "ring-leader-crash", "chang-roberts-all-start", "gossip-classroom"})
    void ofTheFirstReleaseDeliverTheirRecordedMessages(String name) throws IOException {
        String file = FIRST + "/" + name + ".rec";
        long received =
                Pattern.compile("\"receives ").matcher(read(file)).results().count();
        long sent = Pattern.compile("\"sends ").matcher(read(file)).results().count();

        run("replay", file)
                .assertSays(
                        ExitCode.DIVERGED,
                        "commit d5c1349",
                        "receives " + received + " " + received,
                        "sends " + sent + " " + sent);
    }

    @Test
    void ofTheFirstReleaseMaySplitAFrame() throws IOException {
        edit(
                FIRST + "/pair.rec",
                text -> text.replaceFirst("(.*\"hex\": \")(.{20})", "$1$2\",\"does\": []}\n$1")
                        .replace("\"steps\": 9", "\"steps\": 10"));

        run("replay", FIRST + "/pair.rec").assertSays(ExitCode.DIVERGED, "receives 3 3", "verdict pass");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/three", "/pair.rec"})
    void ofTheFirstReleaseAreComparedAndExported(String name) {
        run("diff", FIRST + name, SECOND + name).assertSays(ExitCode.DIVERGED, "cannot be repeated bit for bit");
        run("export", FIRST + name, "--format", "mermaid").assertSays(ExitCode.OK, "Coordinator", "commit d5c1349");
    }

    @Test
    void ofTheFirstReleaseAreNeitherAcceptedNorRejected() {
        run("replay", FIRST + "/three", SECOND + "/three", "now", "--against", FIRST + "/three.yaml")
                .assertSays(ExitCode.DIVERGED, "2 of 3 records accepted, 1 not verifiable by this version");
    }

    @Test
    void areAcceptedWithoutWhatALaterReleaseAdds() throws IOException {
        edit(
                SECOND + "/three/run.json",
                text -> hashedAgain(text.replace("      order: largest\\n", "")
                        .replace("ties: keyed\\n", "")
                        .replace("    \"messages.bytes\": 254,\n", "")
                        .replace("worst case", "at most")));

        run("replay", SECOND + "/three", "--against", TASK).assertSays(ExitCode.OK, "1 of 1 records accepted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.9", "0.1.0", "99.0.0"})
    void giveNoPassForAnotherVersion(String version) throws IOException {
        edit(
                "now/run.json",
                text -> hashedAgain(text.replaceFirst("\"dsim\": \".*\"", "\"dsim\": \"" + version + "\"")
                        .replace("\"messages.sent\": 19", "\"messages.sent\": 9")));

        run("replay", "now", "--against", TASK).assertSays(ExitCode.DIVERGED, "0 of 1 records accepted");
    }

    @Test
    void areAcceptedIfAShippedScenarioWasWrittenDifferentlyButHasTheSameEvents() throws IOException {
        run("run", "gcd-greetings", "--set", "nodes.g.params.listed=[m1,m2,late,silent,dead]", "--out", "same");
        run("run", "gcd-greetings", "--set", "nodes.g.params.listed=[m1,late,silent,dead]", "--out", "other");
        for (String file : List.of("same/run.json", "other/run.json")) {
            edit(file, text -> hashedAgain(text.replaceFirst("\"dsim\": \".*\"", "\"dsim\": \"0.6.0\"")));
        }

        run("replay", "same", "--against", "gcd-greetings").assertSays(ExitCode.OK);
        run("replay", "other", "--against", "gcd-greetings").assertSays(ExitCode.FAILED);
    }

    @Test
    void ofThisBuildAreModifiedAlsoWithANewHash() throws IOException {
        edit("now/run.json", text -> hashedAgain(text.replace("\"messages.sent\": 19", "\"messages.sent\": 9")));

        run("replay", "now").assertSays(ExitCode.USAGE, "'metrics': the record was modified");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        now/run.json            | "format": 3 | "format": 4 | a later release
        f74f4d45/three/run.json | 0.1.0       | 10.0.0      | a later release (dsim 10.0.0
        f74f4d45/pair.rec       | 0.1.0       | 10.0.0      | a later release (dsim 10.0.0
        now/run.json            | sha256      | sha         | was modified
        f74f4d45/three/run.json | : 254       | : 255       | 'messages.bytes': the record was modified
        f74f4d45/three/run.json | worst case  | worst  case | was modified
        f74f4d45/pair.rec       | TIME_OVER   | STOPPED     | was modified
        """)
    void areRefusedWithTheCause(String file, String before, String after, String cause) throws IOException {
        edit(file, text -> text.replace(before, after));

        run("replay", file).assertSays(ExitCode.USAGE, cause);
    }

    static List<UnaryOperator<String>> editors() {
        return List.of(
                text -> text.replace("\n", "\r\n"),
                text -> "\ufeff" + text,
                String::stripTrailing,
                text -> text.replace(",\"does\"", ", \"does\""),
                text -> text + "\n\n",
                text -> text.replace("\n  ", "\n\t"),
                text -> "\ufeff" + text.strip().replace("\n", " \r\n"));
    }

    @ParameterizedTest
    @MethodSource("editors")
    @Tag("proof")
    void surviveGitAndEditors(UnaryOperator<String> editor) throws IOException {
        for (String file :
                List.of("now/run.json", "now/events.jsonl", SECOND + "/three/run.json", SECOND + "/pair.rec")) {
            edit(file, editor);
            String edited = read(file);

            Shell.Said said = run("replay", file);

            said.assertSays(ExitCode.OK, "identical: ");
            assertFalse(said.out().contains("truncated"), said.out());
            assertEquals(edited, read(file));
        }
    }

    @ParameterizedTest
    @CsvSource({"d5c1349, 3, another digest", "f74f4d45, 0, (unchanged)"})
    void areKeptByARunIntoTheirDirectory(String release, int exitCode, String says) throws IOException {
        String before = read(release + "/three/run.json");

        run("run", TASK, "--out", release + "/three").assertSays(exitCode, says);

        assertEquals(before, read(release + "/three/run.json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void areKeptByASweep(String release) throws IOException {
        String journal = read(release + "/journal.jsonl");
        Files.writeString(
                Files.createDirectory(directory.resolve("dsim-sweeps")).resolve("three.jsonl"), journal);

        run("sweep", TASK, "--seeds", "1..2", "--fresh")
                .assertSays(
                        ExitCode.OK,
                        "three.jsonl has 3 runs of another build (dsim 0.1.0, commit " + release + ") and is kept");

        run("sweep", TASK, "--seeds", "1..4").assertSays(ExitCode.OK, "2 of 4 runs are reused");
        run("replay", "dsim-sweeps/three.jsonl").assertSays(ExitCode.DIVERGED, "Journal of 3 runs", "3 PASS 99");
        assertEquals(journal, read("dsim-sweeps/three.jsonl"));
    }

    @Test
    void ofRunsStartedTogetherAreAllKept() throws Exception {
        List<Callable<Shell.Said>> runs = IntStream.rangeClosed(1, 32)
                .<Callable<Shell.Said>>mapToObj(
                        millis -> () -> run("run", TASK, "--set", "network.latency=" + millis + "ms", "--json"))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(runs.size());

        List<Future<Shell.Said>> reports = threads.invokeAll(runs);

        threads.shutdown();
        for (Future<Shell.Said> each : reports) {
            Map<?, ?> report = JsonReader.object(each.get().out());
            assertEquals(
                    report.get("digest"),
                    RunRecord.parse(read(JsonReader.text(report, "record"))).digest());
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(provide(file));
    }

    private void edit(String file, UnaryOperator<String> change) throws IOException {
        Files.writeString(directory.resolve(file), change.apply(read(file)));
    }

    private static String hashedAgain(String record) {
        String hash = "(?<=\"sha256\": \")[0-9a-f]*";
        return record.replaceFirst(
                hash,
                Hashing.sha256()
                        .hashString(record.replaceFirst(hash, ""), StandardCharsets.UTF_8)
                        .toString());
    }
}
