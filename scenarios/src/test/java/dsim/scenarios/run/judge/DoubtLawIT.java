package dsim.scenarios.run.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Algorithm;
import dsim.algorithm.MetricDefinition;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.check.Measurement;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The law of doubts: all commands give a number or a verdict, or all withhold it. Each kind of doubt has a program
/// that raises it, and a twin that does not.
class DoubtLawIT {

    private static final int VACUOUS = 5;

    /// A kind of doubt. The program reads `DOUBT` to choose between its twins.
    enum Kind {
        /// Two peers name the first peer, so there are two links.
        LOST_LINK("""
                if sys.argv[1] != "1": print("link", "zero" if DOUBT else "p1")
                time.sleep(99)
                """, """
                nodes: {p: {python: "p.py {n}", count: 3, watch: [{line: 'link (\\S+)', link: $1}]}}
                expect: [{metric: overlay.edges, max: 2}]
                measure: [overlay.edges]
                """, "overlay.edges", 2, "alpha s.yaml"),
        /// The third of three peers is late. Once it has joined, the degrees are 2, 1 and 1.
        UNFINISHED_JOINS("""
                if sys.argv[1] == "3" and DOUBT: time.sleep(99)
                if sys.argv[1] != "1": print("link p1")
                time.sleep(99)
                """, """
                nodes: {p: {python: "p.py {n}", count: 3, watch: [{line: 'link (\\S+)', link: $1}]}}
                expect: [{metric: overlay.alpha, min: 1}]
                """),
        /// The first node starts an election, the second node answers and announces itself: three messages.
        UNKNOWN_ANNOUNCEMENT("""
                me = int(sys.argv[1]); s = socket.socket(type=socket.SOCK_DGRAM); s.bind(("", 7000 + me))
                def send(word): s.sendto(f"{word} {me}".encode(), ("localhost", 7003 - me))
                if me == 1:
                    time.sleep(0.5); send("ELECTION"); s.recv(99); s.recv(99)
                else:
                    s.recv(99); send("OK"); time.sleep(0.5); send("CHIEF" if DOUBT else "COORDINATOR")
                print("Leader is 2"); time.sleep(99)
                """, """
                nodes: {p: {python: "p.py {n}", count: 2, watch: [{line: 'Leader is (\\d+)', leader: $1}]}}
                expect: [{metric: election.messages, max: 3}]
                measure: [election.messages]
                """, "election.messages", 3, "elections s.yaml --sizes 2 --seeds 1"),
        EXIT("""
                print("usage: p.py PORT")
                sys.exit(1) if DOUBT else time.sleep(99)
                """, """
                nodes: {p: {python: p.py, count: 2}}
                expect: [{metric: messages.sent, max: 0}]
                """),
        UNFILLED_PORT("""
                s = socket.socket(type=socket.SOCK_DGRAM)
                if len(sys.argv) == 1:
                    time.sleep(1 if DOUBT else 0); s.bind(("", 0)); print("got", s.recv(9).decode())
                elif sys.argv[1] != "0":
                    s.sendto(b"hi", ("localhost", int(sys.argv[1])))
                """, """
                nodes: {s: {python: p.py}, c: {python: "p.py {port:s}", start: {at: 500ms}}}
                expect: [{finally: {prints: got hi}}]
                """);

        private final String program;
        private final String scenario;
        private final String metric;
        private final double value;
        private final String study;

        Kind(String program, String scenario) {
            this(program, scenario, "", 0, "");
        }

        Kind(String program, String scenario, String metric, double value, String study) {
            this.program = program;
            this.scenario = scenario;
            this.metric = metric;
            this.value = value;
            this.study = study;
        }
    }

    private final Path directory;
    private Shell shell;

    DoubtLawIT(@TempDir Path directory) {
        this.directory = directory;
        this.shell = Shell.in(directory);
    }

    private JsonNode json(String command) {
        Shell.Said said = shell.run((command + " --json").split(" ", -1));
        assertThat(said.out()).as(command + ": " + said.err()).isNotEmpty();
        return new ObjectMapper().readTree(said.out());
    }

    private static Optional<Double> number(JsonNode metric) {
        JsonNode value = metric.isObject() ? metric.path("value") : metric;
        return value.isNumber() ? Optional.of(value.asDouble()) : Optional.empty();
    }

    static Stream<Arguments> twins() {
        return Lists.<Object>cartesianProduct(List.of(Kind.values()), List.of(true, false)).stream()
                .map(row -> Arguments.of(row.toArray()));
    }

    @ParameterizedTest
    @MethodSource("twins")
    @Tag("proof")
    void allCommandsAgreeOnPrograms(Kind kind, boolean isDoubted) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        for (String file : List.of("p.py", "class/kim/p.py")) {
            lab.write(file, "DOUBT = " + (isDoubted ? "True" : "False") + "\n" + kind.program);
        }
        lab.write("s.yaml", "stop: {at: 3s}\n" + kind.scenario);
        String verdict = isDoubted ? "vacuous" : "pass";
        Optional<Double> value = isDoubted || kind.metric.isEmpty() ? Optional.empty() : Optional.of(kind.value);

        for (String command : List.of("run s.yaml --out saved --html page.html", "replay saved --run-programs")) {
            JsonNode report = json(command);
            assertEquals(verdict, report.path("verdict").asString(), command);
            assertEquals(isDoubted, report.has("doubts"), command);
            assertEquals(value, number(report.path("metrics").path(kind.metric)), command);
        }
        assertThat(Files.readString(directory.resolve("page.html")))
                .contains("<p class=\"verdict " + (isDoubted ? "open" : "good") + "\">");
        JsonNode sweep = json("sweep s.yaml --seeds 1");
        assertEquals(verdict, sweep.path("verdict").asString());
        assertEquals(value, number(sweep.at("/results/0/metrics").path(kind.metric)));
        for (String command : List.of("hunt s.yaml --seeds 1", "grade s.yaml class --seeds 1")) {
            assertEquals(
                    isDoubted ? VACUOUS : 0,
                    lab.dsim(command + " --no-variations").exitCode(),
                    command);
        }
        if (!kind.study.isEmpty()) {
            Shell.Said study = lab.dsim("measure " + kind.study);
            assertEquals(isDoubted ? VACUOUS : 0, study.exitCode(), study.out() + study.err());
        }
    }

    /// The last two of twelve peers are late. All others link to the two peers before them.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("proof")
    void chartsAndStudiesHaveNoAlphaForUnfinishedJoins(boolean isDoubted) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("p.py", """
                me = int(sys.argv[1])
                if me <= %d:
                    for other in range(max(1, me - 2), me): print(f"link p{other}")
                time.sleep(99)
                """.formatted(isDoubted ? 10 : 12));
        lab.write("s.yaml", """
                stop: {at: 1s}
                nodes: {p: {python: "p.py {n}", count: 12, watch: [{line: 'link (\\S+)', link: $1}]}}
                """);

        lab.dsim("run s.yaml --html page.html");
        JsonNode study = json("measure alpha s.yaml");

        assertEquals(
                isDoubted, !Files.readString(directory.resolve("page.html")).contains("α = "));
        assertEquals(isDoubted, study.requiredAt("/overlays/0/alphaShown").isNull());
    }

    /// A peer starts every 24 ms, and a join needs more than a round trip of 200 ms.
    @ParameterizedTest
    @CsvSource({"1s, true", "10s, false"})
    @Tag("proof")
    void shippedPeersThatAreStillJoiningGiveNoAlpha(String end, boolean isDoubted) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
                stop: {at: %s}
                network: {latency: 100ms}
                nodes:
                  seed: {run: gossip-seed}
                  peer: {run: gossip-peer, count: 40, start: {every: 24ms}, params: {seeds: seed}}
                """.formatted(end));

        JsonNode run = json("run s.yaml");
        JsonNode study = json("measure alpha s.yaml");

        assertEquals(isDoubted, number(run.requiredAt("/metrics/overlay.alpha")).isEmpty());
        assertEquals(isDoubted, run.has("doubts"));
        assertEquals(
                isDoubted,
                study.requiredAt("/overlays/0/verdictQuoted").asString().equals("untested"));
    }

    @Test
    void aSweepHasNoMeanIfOnlySomeRunsWithholdTheNumber() throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("p.py", "import random\nDOUBT = random.random() < 0.3\n" + Kind.LOST_LINK.program);
        lab.write("s.yaml", "stop: {at: 1s}\n" + Kind.LOST_LINK.scenario);

        JsonNode sweep = json("sweep s.yaml --seeds 8");

        assertThat(sweep.path("results").findValuesAsString("verdict")).contains("pass", "vacuous");
        assertThat(sweep.path("statistics").findValuesAsString("metric"))
                .contains("messages.sent")
                .doesNotContain("overlay.edges");
    }

    @ParameterizedTest
    @CsvSource({"joined, pass", "absent, fail"})
    void aNodesOwnPortIsNoDoubt(String line, String verdict) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write(
                "p.py",
                "s = socket.create_server(('', 0)); print('founded' if sys.argv[1] == '0' else 'joined'); time.sleep(9)");
        lab.write("s.yaml", """
                stop: {at: 3s}
                nodes: {p: {python: "p.py {port:p1}", count: 2, start: {every: 1s}}}
                expect: [{finally: {prints: %s}}]
                """.formatted(line));

        assertEquals(verdict, json("run s.yaml").path("verdict").asString());
    }

    /// A server that never binds a port is the teacher's fault, or the student's own failure.
    @ParameterizedTest
    @CsvSource({"', folder: .', 5", "'', 1"})
    @Tag("proof")
    void gradesByWhoseServerHasNoPort(String folder, int exitCode) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        for (String file : List.of("s.py", "class/kim/s.py", "class/kim/c.py")) {
            lab.write(file, "print('waiting'); time.sleep(99)");
        }
        lab.write("s.yaml", """
                stop: {at: 1s}
                nodes: {s: {python: s.py%s}, c: {python: "c.py {port:s}"}}
                expect: [{finally: {prints: got hi}}]
                """.formatted(folder));

        assertEquals(exitCode, lab.dsim("grade s.yaml class --seeds 1").exitCode());
    }

    record Config() {}

    record Nothing() {}

    enum Guess implements Basis {
        COUNTED,
        OTHER
    }

    private record Guesser(Doubt doubt) implements TraceSink, Doubt.Source {

        @Override
        public void on(TraceEvent event) {}

        @Override
        public List<Doubt> doubts() {
            return List.of(doubt);
        }
    }

    private static final class Idle implements Actor<Nothing, Nothing> {

        @Override
        public void onStart() {}

        @Override
        public void onMessage(Address from, Nothing message) {}

        @Override
        public void onTimer(Nothing timer) {}
    }

    /// Programs do not run live, so an algorithm raises these doubts. Its metric is 7.
    @ParameterizedTest
    @CsvSource({
        "MISSING, COUNTED, 9, vacuous",
        "MISSING, COUNTED, 1, vacuous",
        "MISLEADING, COUNTED, 1, vacuous",
        "MISSING, OTHER, 9, pass",
        "MISLEADING, OTHER, 1, fail"
    })
    @Tag("proof")
    void liveRunsAgreeWithSimulatedRuns(Doubt.Kind kind, Guess about, int limit, String verdict) throws IOException {
        MetricDefinition metric = new Aggregate<>(() -> new Guesser(new Doubt(kind, about, "it is a guess", "Say it")))
                .metric("guessed", MetricDefinition.Unit.COUNT, "a guess", _ -> Measurement.of(1, 7))
                .restingOn(List.of(Guess.COUNTED));
        shell = shell.with(AlgorithmRegistry.of(ImmutableList.of(
                Algorithm.<Config, Nothing, Nothing>named("idle", Config.class, Nothing.class, (_, _) -> new Idle())
                        .summary("does nothing")
                        .metric(metric)
                        .build())));
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 100ms}, nodes: {p: {run: idle}}, expect: [{metric: guessed, max: " + limit + "}]}");
        Optional<Double> value = about == Guess.COUNTED ? Optional.empty() : Optional.of(7.0);

        for (String command : List.of("run s.yaml", "live run s.yaml --record live.rec", "replay live.rec")) {
            JsonNode report = json(command);
            boolean hasStalled = report.path("doubts").size() > 1; // a busy machine may void a live failure
            assertEquals(
                    hasStalled && verdict.equals("fail") ? "vacuous" : verdict,
                    report.path("verdict").asString(),
                    command);
            assertEquals(value, number(report.at("/metrics/guessed")), command);
        }
    }
}
