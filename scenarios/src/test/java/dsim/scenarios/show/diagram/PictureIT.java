package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;
import dsim.scenarios.testkit.Chromium;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Compares what the player draws of each node with the event log of the run.
@Tag("proof")
class PictureIT {

    @TempDir
    private Path directory;

    private Shell shell;
    private final List<JsonNode> log = new ArrayList<>();

    @BeforeEach
    void setUp() {
        Chromium.assumeInstalled();
        shell = Shell.in(directory);
    }

    private void run(String scenario) throws IOException {
        shell.run("run", scenario, "--out", "run", "--log", "json", "--html", "run.html");
        ObjectMapper json = new ObjectMapper();
        Files.readAllLines(directory.resolve("run/events.jsonl")).forEach(line -> log.add(json.readTree(line)));
    }

    private JsonNode open(String... actions) throws IOException, InterruptedException {
        return Chromium.open(directory, 1366, "run.html", actions);
    }

    /// The pictures at even distances, in seconds.
    private JsonNode every(double seconds, int count) throws IOException, InterruptedException {
        return open("Array.from({length: " + count + "}, (_, i) => ({...drawnAt((i + 1) * " + seconds
                        + "), messages: []}))")
                .get(0);
    }

    /// The events of a node up to a picture whose kind and subject match a pattern.
    private List<MatchResult> events(JsonNode picture, JsonNode node, String regex) {
        Pattern pattern = Pattern.compile(regex);
        return log.stream()
                .filter(event ->
                        event.get("at").asLong() <= picture.get("nanos").asLong())
                .filter(event -> event.path("node").equals(node.get("name")))
                .map(event -> pattern.matcher(event.get("kind").asString() + " "
                        + event.path("subject").asString("")))
                .filter(Matcher::find)
                .map(Matcher::toMatchResult)
                .toList();
    }

    private Optional<MatchResult> last(JsonNode picture, JsonNode node, String regex) {
        return events(picture, node, regex).stream().reduce((_, second) -> second);
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    private static boolean isWrong(JsonNode node) {
        return node.get("look").has("isWrong");
    }

    @Test
    void showsWhomEachNodeFollowsUnderACaptionThatAgrees() throws Exception {
        run("bully-leader-crash");
        int wrong = 0;

        for (JsonNode picture : every(0.25, 179)) {
            List<String> leaders = picture.get("nodes")
                    .valueStream()
                    .filter(node -> !node.get("roles").isEmpty())
                    .map(node -> node.get("name").asString())
                    .toList();
            String caption = picture.get("caption").asString();
            Matcher named = Pattern.compile("(p\\d) leads|all running members follow (p\\d)")
                    .matcher(caption);
            if (named.find()) {
                assertEquals(List.of(named.group(named.group(1) == null ? 2 : 1)), leaders, caption);
            }
            assertTrue(leaders.isEmpty() || !caption.contains("no node leads"), caption);
            String highestRunning = picture.get("nodes")
                    .valueStream()
                    .filter(node -> node.get("outage").asString().isEmpty())
                    .reduce((_, higher) -> higher)
                    .orElseThrow()
                    .get("name")
                    .asString();
            for (JsonNode node : picture.get("nodes")) {
                MatchResult event = last(picture, node, "^crash|^observation (?:AcceptedLeader.leader=(\\d)|\\w+)")
                        .orElseThrow();
                if (event.group(1) != null) {
                    String leader = "p" + event.group(1);
                    assertEquals(
                            List.of((leaders.contains(leader) || leader.equals(highestRunning) ? "" : "✗ ") + "follows "
                                    + leader),
                            texts(node.get("written")));
                    assertEquals(
                            Integer.parseInt(event.group(1)) - 1,
                            node.at("/look/pointer").asInt());
                    wrong += isWrong(node) ? 1 : 0;
                } else if (event.group().contains("Election")) {
                    assertEquals(List.of("electing"), texts(node.get("written")));
                }
            }
        }
        assertTrue(wrong > 0);
    }

    /// A member that outranks all others joins, elects and wins in one instant.
    @Test
    void describesAnInstantByItsEnd() throws Exception {
        run("gcd-leader-crash");
        long nanos = log.stream()
                .filter(event -> event.path("subject").asString("").startsWith("BecameLeader"))
                .filter(event -> event.get("node").asString().equals("p5"))
                .mapToLong(event -> event.get("at").asLong())
                .min()
                .orElseThrow();

        String caption = open("drawnAt(" + nanos / 1e9 + ").caption").get(0).asString();

        assertTrue(caption.endsWith("p4 and p5 lead at once"), caption);
    }

    @Test
    void keepsTheTimeOfACaptionWithItsUnit() throws Exception {
        run("gcd-leader-crash");

        JsonNode captions = open("drawnAt(20).caption", "document.querySelector('.caption b').textContent");

        assertTrue(captions.get(0).asString().matches("[0-9.]+ s: .*"), captions::toString);
        assertTrue(captions.get(1).asString().matches("[0-9.]+\\xa0s: .*"), captions::toString);
    }

    @Test
    void showsTheLogsOfRaftAndADeposedLeader() throws Exception {
        Files.writeString(directory.resolve("cut.yaml"), """
            stop: {at: 6s}
            network: {latency: 5ms..10ms}
            nodes: {n: {run: raft, count: 5}}
            faults: [{at: 2s, cut: {between: [leader, n]}, for: 2s}]
            workload: [{at: 1s, every: 700ms, until: 5s, do: append, node: n, command: x}]
            """);
        run("cut.yaml");

        JsonNode pictures = every(0.5, 11);

        for (JsonNode picture : pictures) {
            for (JsonNode node : picture.get("nodes")) {
                MatchResult saved =
                        last(picture, node, "^persist Saved.term=(\\d+)(.*)").orElseThrow();
                assertTrue(node.at("/look/label").asString().endsWith("term " + saved.group(1)), node.toString());
                assertEquals(
                        Pattern.compile("term=(\\d+)")
                                .matcher(saved.group(2))
                                .results()
                                .map(term -> "t" + term.group(1))
                                .toList(),
                        texts(node.at("/look/row/cells")));
                assertEquals(
                        events(picture, node, "^observation Committed").size(),
                        node.at("/look/row/marked").asInt());
            }
        }
        assertEquals(
                List.of("✗ leader of old term 1"),
                pictures.get(6)
                        .get("nodes")
                        .valueStream()
                        .filter(PictureIT::isWrong)
                        .map(node -> node.at("/written/0").asString())
                        .toList());
        assertTrue(pictures.get(10).get("nodes").valueStream().noneMatch(PictureIT::isWrong));
    }

    /// Figure 4 of Stoica et al. 2003.
    @Test
    void showsTheRingOfChordWithALookup() throws Exception {
        run("chord-paper-ring");

        JsonNode picture = every(1.5, 1).get(0);

        int[] ids = {1, 8, 14, 21, 32, 38, 42, 48, 51, 56};
        for (int i = 0; i < ids.length; i++) {
            assertEquals(List.of(), texts(picture.get("nodes").get(i).get("written")));
            assertEquals(
                    String.valueOf(ids[i]),
                    picture.get("nodes").get(i).at("/look/identifier").asString());
            assertEquals(
                    (i + 1) % ids.length,
                    picture.get("nodes").get(i).at("/look/pointer").asInt());
        }
        assertEquals("[1,6,8,9]", picture.at("/marks/0/look/path").toString());
        assertEquals(List.of("key 54"), texts(picture.at("/marks/0/written")));
        double height = picture.at("/marks/0/point/1").asDouble();
        assertTrue(
                picture.at("/nodes/9/point/1").asDouble() < height
                        && height < picture.at("/nodes/8/point/1").asDouble(),
                "between 51 and 56");
    }

    @Test
    void showsTheDaysToEachBirthdayFromTheStart() throws Exception {
        shell.run(
                "run",
                "bully",
                "--nodes",
                "2",
                "--identity",
                "40,1234567",
                "--identity",
                "90,4100200",
                "--html",
                "run.html");

        JsonNode nodes = open("drawnAt(0)").get(0).get("nodes");

        assertEquals("40", nodes.at("/1/identifier").asString());
        assertEquals("90", nodes.at("/2/identifier").asString());
    }

    /// The members join one by one, so each was a newcomer before the ring breaks.
    @Test
    void drawsChordRedOnlyOnceItsRingIsBroken() throws Exception {
        Files.writeString(directory.resolve("split.yaml"), """
            stop: {at: 80s}
            network: {latency: 10ms}
            nodes: {n: {run: chord, count: 6, start: {every: 3s}}}
            faults: [{at: 40s, partition: {of: n, into: 2}}]
            """);
        run("split.yaml");

        List<Boolean> isRed = every(0.5, 159)
                .valueStream()
                .map(picture -> picture.get("nodes").valueStream().anyMatch(PictureIT::isWrong))
                .toList();

        assertEquals(Collections.nCopies(79, false), isRed.subList(0, 79));
        assertTrue(isRed.get(158));
    }

    /// The mean of 0, +25 and −10 minutes is +5.
    @Test
    void showsTheErrorsOfClocksAndSaysAClickInWords() throws Exception {
        run("berkeley-three-clocks");

        JsonNode seen = open(
                "drawnAt(0.001).nodes.map(node => node.look)",
                "drawnAt(4).nodes.map(node => node.look)",
                "[document.querySelector('.side select')].map(choice => (choice.value = 1, choice.onchange(),"
                        + " document.querySelector('.state').textContent))[0]");

        assertEquals(List.of("exact", "+25 min", "−10 min"), seen.get(0).findValuesAsString("label"));
        assertEquals(List.of("+5 min", "+5 min", "+5 min"), seen.get(1).findValuesAsString("label"));
        assertEquals(
                seen.at("/0/1/percent").asInt() / 5.0, seen.at("/1/1/percent").asInt(), 1);
        assertTrue(
                seen.get(2).asString().contains("corrects its clock by −20 min"),
                seen.get(2).asString());
        assertFalse(seen.get(2).asString().contains("bound:"), seen.get(2).asString());
    }

    @Test
    void fillsPeersWithTheirPiecesAndStepsToTheFirstWholeFile() throws Exception {
        run("torrent-seed-leaves");
        JsonNode first = log.stream()
                .filter(event -> event.path("subject").asString("").equals("Completed[]"))
                .findFirst()
                .orElseThrow();

        JsonNode seen = open(
                "drawnAt(" + (first.get("at").asLong() / 1e9 - 0.001) + ")",
                "(press('.'), diagrams[0].player.drawn())");

        JsonNode picture = seen.get(1);
        assertEquals(first.get("at").asLong(), picture.get("nanos").asLong());
        assertTrue(picture.get("caption").asString().contains(first.get("node").asString() + " has the whole file"));
        assertTrue(picture.get("length").asDouble() <= 180_000);
        int partial = 0;
        for (JsonNode node : picture.get("nodes")) {
            Optional<MatchResult> joined = last(picture, node, "Joined.pieces=0, missing=(\\d+)");
            if (joined.isPresent()
                    && events(picture, node, "^crash|^observation Left").isEmpty()) {
                int percent = 100
                        * events(picture, node, "PieceCompleted").size()
                        / Integer.parseInt(joined.get().group(1));
                assertEquals(percent, node.at("/look/percent").asInt(0), node.toString());
                partial += percent < 100 ? 1 : 0;
            }
        }
        assertTrue(partial > 0);
    }

    /// The half graph of n peers has n² / 4 links. The crashed peer has two of them.
    @Test
    void drawsALinkOfGossipOnlyWhileItExists() throws Exception {
        run("gossip-classroom");

        JsonNode seen = open(
                "[0.5, 4.5, 6.5, 60, 119].map(at => new Set(drawnAt(at).links.map(ends => ends.sort().join())).size)",
                "['joins', 'missed', 'reports', 'removes'].map(word => document.querySelector('.story').textContent.split(word).length - 1)");

        assertEquals("[0,4,9,25,23]", seen.get(0).toString());
        assertEquals("[10,6,2,1]", seen.get(1).toString());
    }

    @Test
    void describesAChordNodeByItsFingersAndKeys() throws Exception {
        run("chord-join-and-query");

        JsonNode seen = open(
                "drawnAt(59).nanos",
                "Object.assign(document.querySelector('.side select'), {value: 7}).dispatchEvent(new Event('change'))",
                "[...document.querySelectorAll('.tables table')].map(table => [...table.rows].slice(1).map(row => row.lastChild.textContent))",
                "document.querySelector('.state').textContent");

        assertEquals(List.of("n2", "n9", "n6"), texts(seen.at("/2/0")));
        assertEquals(List.of("owner", "owner"), texts(seen.at("/2/1")));
        assertTrue(
                seen.get(3).asString().contains("remove breezyreid"),
                seen.get(3).asString());
    }

    @Test
    void showsANestedMessageFieldByField() throws Exception {
        run("chord-paper-ring");

        JsonNode seen =
                open("Array.from({length: 80}, () => (press('j'), document.querySelector('.detail').innerText))");

        List<String> details = texts(seen.get(0));
        assertTrue(details.stream().anyMatch(text -> text.contains("\n\u2003id\t54")), details.toString());
        Pattern raw = Pattern.compile("\\(\\w+: |\\[\\w+=");
        assertEquals(List.of(), details.stream().filter(raw.asPredicate()).toList());
    }

    @Test
    void showsAFlatMessageFieldByFieldAndKeepsItsText() throws Exception {
        Files.writeString(directory.resolve("own.yaml"), """
            stop: {at: 1s}
            nodes:
              server: {run: uppercase-server}
              client: {run: uppercase-client, params: {server: server, text: 'hello, <b>you</b> (all: [1])'}}
            """);
        run("own.yaml");

        JsonNode seen = open(
                "Array.from({length: 20}, () => (press('j'), document.querySelector('.fields')?.innerText ?? ''))");

        assertTrue(texts(seen.get(0)).contains("text\tHELLO, <B>YOU</B> (ALL: [1])\ncut bytes\t0"), seen.toString());
    }

    /// The client connects three times, and the numbers of the messages go on from one connection to the next.
    @Test
    void numbersTheMessagesOfLaterConnections() throws Exception {
        run("bitcoin-lab");

        List<String> messages = texts(open("(press('0'), visible().messages)").get(0));

        assertEquals(1, Collections.frequency(messages, "peer->client Version#3"), messages.toString());
        assertEquals(1, Collections.frequency(messages, "peer->client Other#6"), messages.toString());
    }

    @Test
    void coloursTheBestBlocksOfBitcoin() throws Exception {
        run("bitcoin-side-branch");

        JsonNode pictures = every(10, 3);

        for (JsonNode picture : pictures) {
            for (JsonNode node : picture.get("nodes")) {
                last(picture, node, "BlockAccepted.*height=(\\d+)")
                        .ifPresent(block -> assertEquals(
                                "height " + block.group(1),
                                node.at("/look/label").asString()));
            }
        }
        assertEquals(
                9,
                pictures.at("/0/nodes").valueStream().filter(PictureIT::isWrong).count(),
                "eight nodes and the forger");
        assertEquals(
                1,
                pictures.at("/2/nodes").valueStream().filter(PictureIT::isWrong).count(),
                "the forger");
        assertEquals(pictures.at("/2/nodes/10/look/colour"), pictures.at("/2/nodes/1/look/colour"), "newcomer and p1");
        assertNotEquals(pictures.at("/2/nodes/0/look/colour"), pictures.at("/2/nodes/1/look/colour"), "archive and p1");
    }

    @Test
    void showsTheLatestProfitableCycle() throws Exception {
        run("arbitrage-four-step-loops");

        for (JsonNode picture : every(20, 3)) {
            String found = log.stream()
                    .filter(event ->
                            event.get("at").asLong() <= picture.get("nanos").asLong())
                    .map(event -> event.path("subject").asString(""))
                    .filter(subject -> subject.startsWith("CycleFound"))
                    .reduce("none", (_, second) -> second);
            JsonNode marks = picture.get("marks");
            List<String> route = marks.findValue("path")
                    .valueStream()
                    .map(stop -> marks.get(stop.asInt() - picture.get("nodes").size())
                            .at("/written/0")
                            .asString())
                    .toList();
            assertTrue(found.contains("=" + String.join(" → ", route) + " ×"), found + " " + route);
            double factor = marks.findValue("pathLabels")
                    .valueStream()
                    .mapToDouble(rate -> Double.parseDouble(rate.asString().replace("× ", "")))
                    .reduce(1, (a, b) -> a * b);
            assertEquals(
                    Double.parseDouble(found.replaceAll(".* × ([0-9.]+).*", "$1")),
                    factor,
                    2e-3,
                    "the prices may have drifted since");
        }
    }

    /// The daemon lists three members, and the leader announces itself from a new port, without its identity.
    /// The announcement comes from a temporary port, and does not say which of three other members has sent it.
    @Test
    void showsEachPartnerOfALiveRunOnce() throws Exception {
        Files.write(
                directory.resolve("a.rec"),
                Resources.toByteArray(Resources.getResource("recordings/bully-among-three-others.rec")));
        shell.run("replay", "a.rec", "--html", "run.html");

        JsonNode nodes = every(4, 1).at("/0/nodes");

        assertEquals(
                List.of("p1", "GCD", "266/1686368", "323/9242701", "138/7072009", "unnamed sender"),
                nodes.findValuesAsString("name"));
        assertEquals(List.of("323/9242701", "leader"), texts(nodes.at("/3/written")));
        assertEquals(3, nodes.at("/0/look/pointer").asInt());
    }

    /// The heartbeats exceed the limit of steps, and the two later types differ only in a digit.
    @Test
    void everyTypeOfAProgramGetsAStepAmongItsHeartbeats() throws Exception {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("a.py"), """
            import json, socket, sys, time
            udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
            udp.bind(('', 5000))
            while sys.argv[1] == '2':
                udp.recv(99)
            for kind in ['BEAT'] * 2100 + ['PHASE1'] * 40 + ['PHASE2'] + ['PHASE1']:
                time.sleep(0.001)
                udp.sendto(json.dumps({'type': kind}).encode(), ('p2', 5000))
            """);
        Files.writeString(directory.resolve("a.yaml"), "{stop: {at: 4s}, nodes: {p: {python: 'a.py {n}', count: 2}}}");
        run("a.yaml");

        List<String> captions = texts(open("""
                Array.from({length: 30}, (_, i) => {
                  if (i === 0) press('r');
                  document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight', bubbles: true}));
                  return diagrams[0].player.drawn().caption;
                })""").get(0));

        assertEquals(
                List.of("p1 sends BEAT to p2", "p1 sends PHASE1 to p2", "p1 sends PHASE2 to p2"),
                captions.stream()
                        .filter(text -> text.contains("sends"))
                        .distinct()
                        .toList());
    }

    @Test
    void labelsProgramsByTheirFactsOrByARule() throws Exception {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("a.py"), """
            import sys, time
            print('in', sys.argv[1])
            time.sleep(int(sys.argv[1]))
            print('out')
            time.sleep(9)
            """);
        Files.writeString(directory.resolve("a.yaml"), """
            stop: {at: 4s}
            nodes:
              p: {python: 'a.py {n}', count: 2, watch: [{line: in, acquire: disk}, {line: out, release: disk}]}
              q: {python: a.py 7, watch: [{line: 'in (.)', show: <b>round $1}]}
            """);
        run("a.yaml");

        JsonNode pictures = every(0.8, 3);

        assertEquals(List.of("✗ holds disk"), texts(pictures.at("/0/nodes/0/written")));
        assertEquals(List.of(), texts(pictures.at("/1/nodes/0/written")));
        assertEquals(List.of("holds disk"), texts(pictures.at("/1/nodes/1/written")));
        assertEquals(List.of("<b>round 7"), texts(pictures.at("/2/nodes/2/written")));
    }

    /// The probes, which are the most frequent type, are gone after the change.
    @Test
    void keepsTheColoursOfTypesWhenTheRunIsChanged() throws Exception {
        run("bully-leader-crash");
        shell.run("run", "bully-leader-crash", "--set", "nodes.p.params.probe-every=never", "--html", "other.html");
        Matcher data =
                Pattern.compile("text/plain\">([^<]+)").matcher(Files.readString(directory.resolve("other.html")));
        assertTrue(data.find());
        String other = Base64.getEncoder()
                .encodeToString(new GZIPInputStream(
                                new ByteArrayInputStream(Base64.getDecoder().decode(data.group(1))))
                        .readAllBytes());
        String legend = "[...document.querySelectorAll('.row button:has(svg)')]"
                + ".map(type => type.textContent.trim().split(' ')[0] + type.querySelector('svg').innerHTML)";

        JsonNode seen = open(
                legend,
                "(diagrams[0].change(Uint8Array.from(atob('" + other + "'), c => c.charCodeAt(0))), " + legend + ")");

        assertEquals(List.of(5, 3), List.of(seen.get(0).size(), seen.get(1).size()));
        assertTrue(texts(seen.get(0)).containsAll(texts(seen.get(1))), seen.toString());
    }

    /// Chromium has no narrower window, so the page itself gets the width of a phone.
    @Test
    void keepsWordsWholeAndChartsReadableOnAPhone() throws Exception {
        run("bully-leader-crash");

        JsonNode seen = Chromium.open(
                directory,
                500,
                "run.html",
                """
            (document.body.style.width = '390px', [...document.querySelectorAll('th, td')].flatMap(cell => [...cell.childNodes])
              .flatMap(text => [...(text.data ?? '').matchAll(/\\w+/g)].filter(word => {
                const range = document.createRange();
                range.setStart(text, word.index);
                range.setEnd(text, word.index + word[0].length);
                return range.getClientRects().length > 1;
              })))""",
                "document.body.scrollWidth",
                "Math.min(...[...document.querySelectorAll('figure svg')].map(svg => svg.getScreenCTM().a))");

        assertEquals("[]", seen.get(0).toString());
        assertEquals(390, seen.get(1).asInt());
        assertTrue(13 * seen.get(2).asDouble() >= 11, "the size of labels in pixels");
    }
}
