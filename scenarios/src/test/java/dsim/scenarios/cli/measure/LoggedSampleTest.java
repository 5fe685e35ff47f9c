package dsim.scenarios.cli.measure;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A pattern reads any log, and a doubtful reading without a pattern says so. In these files, a tilde is a line break.
/// Their graph is a triangle of the nodes 1, 2 and 3, with the nodes 4 and 5 attached to node 1.
class LoggedSampleTest {

    /// The number of nodes for each degree.
    private static final Map<Integer, Integer> DEGREES = Map.of(1, 2, 2, 2, 4, 1);

    @TempDir
    private Path directory;

    private Shell.Said measure(String study, String options, String... more) {
        List<String> words = new ArrayList<>(List.of("measure", study, "log.txt", "--bootstrap", "0", "--json"));
        words.addAll(options.isEmpty() ? List.of() : List.of(options.split(" ")));
        words.addAll(List.of(more));
        return Shell.in(directory).run(words.toArray(String[]::new));
    }

    private void write(String text) throws IOException {
        Files.writeString(directory.resolve("log.txt"), text.replace('~', '\n') + "\n");
    }

    private Shell.Said powerlaw(String text, String options, String... more) throws IOException {
        write(text);
        return measure("powerlaw", options, more);
    }

    /// A line for each link, with A and B for its ends.
    private static String edges(String form) {
        return List.of("12", "13", "23", "41", "51").stream()
                .map(ends -> form.replace("A", ends.substring(0, 1)).replace("B", ends.substring(1)))
                .collect(Collectors.joining("~"));
    }

    private static JsonNode json(Shell.Said said) {
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private static Map<Integer, Integer> values(Shell.Said said) {
        return json(said)
                .get("values")
                .valueStream()
                .collect(Collectors.toMap(
                        row -> row.get("value").asInt(), row -> row.get("count").asInt()));
    }

    private static void assertSays(Shell.Said said, int exitCode, String... parts) {
        assertEquals(exitCode, said.exitCode(), said.err());
        for (String part : parts) {
            assertTrue(said.err().replaceAll("\\s+", " ").contains(part), said.err());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            degree=(\\d+)              | ``       | 9 peers~degree=4 degree=2~# degree=2~degree=1, 7 ms~degree=1
            (\\S+) has degree (\\d+)   | ``       | a has degree 9~b has degree 2~c has  degree 2~d has degree 1~e has degree 1~a has degree 4
            Degree (\\d+): (\\d+)      | --counts | Degree 1: 2~Degree 2: 2~Degree 3: 0~Degree 4: 1
            d=(\\S+)                   | --decimal comma | d=4,0~d=2,000~d=2~d=1~d=1
            (\\S+) knows (.*)          | --edges  | p1 knows p2, p3 p4;p5~ping 7~p2 knows p3~p3 knows p1
            (\\S+) knows (.*)          | --edges  | 1: knows 2 -> 3 -- 4 <-> 5~2: knows [3]~4: knows set()
            (\\S+) knows (.*)          | --edges  | #1 knows #2 #3 #4 #5~#2 knows #3
            (\\S+) knows (.*)          | --edges  | 1 knows {2: 0.5, 3: 7, 4: {'weight': 1}, 5: 1}~3 knows (1, 2)
            (.+) knows (.*)            | --edges  | 'a b' knows ['c d', 'e', 'f', 'g']~e knows {'c d'}
            (.+) knows (.*)            | --edges  | ('h', 1) knows [('h', 2), ('h', 3), ('h', 4), h:5]~h:2 knows ('h', 3)
            (\\d+)=\\[(.*?)\\]         | --edges  | {1=[2, 3, 4, 5], 2=[1, 3], 4=[]}
            """)
    void readsOnlyWhatTheGroupsFind(String pattern, String options, String log) throws IOException {
        Shell.Said said = powerlaw("~" + log, options, "--line", pattern);

        assertEquals(DEGREES, values(said));
        assertEquals("", said.err());
        assertEquals(
                5,
                json(measure("alpha", options, "--line", pattern))
                        .at("/overlays/0/peers")
                        .asInt());
    }

    @Test
    void saysHowManyLinesMatchAndHowTheFirstWasRead() throws IOException {
        String read = json(powerlaw("start~d=7 d=2~ping~d=3", "", "--line", "d=(\\d)"))
                .get("read")
                .asString();

        assertTrue(read.contains("2 of 4 lines") && read.contains("line 2, 'd=7', was read as the value 7"), read);
    }

    @Test
    void ignoresTheColoursOfATerminal() throws IOException {
        String log = edges("\033[1;32mA\033[0m knows B\033[0m");

        assertEquals(DEGREES, values(powerlaw(log, "--edges", "--line", "(\\d) knows (.*)")));
    }

    @Test
    void readsAPackedLogInUtf16() throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("log.txt")))) {
            out.write(edges("A → B").replace("~", "\r\n").getBytes(UTF_16));
        }

        assertEquals(DEGREES, values(measure("powerlaw", "--edges", "--line", "^(\\d) → (\\d)$")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            degree (\\d)     | ``          | matches none
            d=\\d            | ``          | 0 groups
            (d)(=)(\\d)      | ``          | 3 groups
            d=(\\d)          | --counts    | 1 group
            d=(\\d)          | --edges     | 1 group
            d=(\\d           | ``          | invalid regular expression
            d=(\\d)          | --column 1  | --column
            d=(\\S+)         | ``          | line 2: '-3'
            e=(\\S+)         | ``          | --decimal
            f=(\\d) (\\S+)   | --counts    | line 4: '0.5'
            g=(.*): (.*)     | --edges     | line 5
            h=(\\d) (.*)     | --edges     | line 6
            """)
    void refusesAPatternThatDoesNotFit(String pattern, String options, String cause) throws IOException {
        String log = "d=2~d=-3~e=1,234~f=2 0.5~g=New York: Rome~h=1 2, 3]";

        assertSays(powerlaw(log, options, "--line", pattern), ExitCode.USAGE, cause);
    }

    /// Each line alone is within the limit of a watch rule.
    @Test
    @Tag("release")
    void refusesAPatternThatIsSlowOnManyLines() throws IOException {
        String log = ("a".repeat(250) + "~").repeat(5000);

        assertSays(powerlaw(log, "", "--line", "(?=a)a*a*(\\d)"), ExitCode.USAGE, "too many steps");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Node 1: 2~Node 2: 3~Node 4: 1                         | ``               | line 1, 'Node 1: 2'
            1 2~2 2~1 4~4 1                                       | --counts         | line 3
            Nodes degrees:~(1, 2)~(2, 2)~(4, 1)                   | --counts         | line 3
            """)
    void warnsOfADoubtfulReading(String log, String options, String doubt) throws IOException {
        assertSays(powerlaw(log, options), ExitCode.OK, doubt, "--line");
    }

    @ParameterizedTest
    @CsvSource({"Degree 1: 2 nodes~Degree 2: 3 nodes~Degree 4: 1 nodes", "k=1: 2~k=2: 3~k=4: 1"})
    void takesNoCountOfPeersForADegree(String log) throws IOException {
        assertSays(powerlaw(log, ""), ExitCode.USAGE, "--counts");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            from=1 to=2~from=2 to=3~from=3 to=1~from=4 to=1 | --edges          | line 1: 'from=1'
            1 h:2~2 h:3~3 h:1~4 h:1                         | --edges          | line 1: 'h:2'
            1 (4) 2 3 4 5~2 (2) 1 3                         | --format adjlist | line 1: '(4)'
            Node 1 -> 2 3~Node 2 -> 3~Node 4 -> 1           | --format adjlist | line 1: 'Node'
            """)
    void refusesWordsThatWouldBecomeNodes(String log, String options, String place) throws IOException {
        assertSays(powerlaw(log, options), ExitCode.USAGE, place, "--line");
    }

    @Test
    void refusesAGroupThatFindsMoreThanTheNeighbours() throws IOException {
        String log = "1 knows [2, 3] since 12~2 knows [3]";

        assertSays(powerlaw(log, "--edges", "--line", "(\\d) knows (.*)"), ExitCode.USAGE, "line 1");
    }

    @Test
    void refusesAFullStopThatBecomesPartOfAName() throws IOException {
        Shell.Said said = powerlaw(edges("pA knows pB."), "--edges", "--line", "(\\S+) knows (.*)");

        assertSays(said, ExitCode.USAGE, "line 1: 'p2.'");
    }

    @Test
    void advisesAPatternForAMapOfJava() throws IOException {
        assertSays(powerlaw("{1=4, 2=2, 3=2, 4=1, 5=1}", ""), ExitCode.USAGE, "--line");
    }

    @Test
    void addsTheCountsOfOneValueAndWarns() throws IOException {
        Shell.Said said = powerlaw("1: 1~2: 2~1: 1~4: 1", "--counts", "--line", "(\\d): (\\d)");

        assertEquals(DEGREES, values(said));
        assertSays(said, ExitCode.OK, "line 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            s1 p2~s1 p3~p2 p3~p1 s1~p5 s1                                                     | --edges
            seed 2~seed 3~2 3~4 seed~5 seed                                                   | --edges
            Seed 2,Peer 2~Seed 2,Peer 3~Peer 2,Peer 3~Peer 4,Seed 2~Peer 5,Seed 2             | --edges
            seed:80 ::2:80~seed:80 1.0.0.3:80~::2:80 1.0.0.3:80~1.0.0.4:80 seed:80~1.0.0.5:80 seed:80 | --edges
            seed p2 p3 p4 p5~p2 p3 seed                                                       | --format adjlist
            s1: [p1, p3, p4, p5]~p1: [p3, s1]                                                 | ``
            12:00:01,p1,4~12:00:02,p2,2~12:00:03,p3,2~12:00:04,p4,1~12:00:05,p5,1             | ``
            10.0.0.1:80 4~10.0.0.2:80 2~10.0.0.3:80 2~10.0.0.4:80 1~10.0.0.5:80 1             | ``
            Peer 1,4~Peer 2,2~Peer 3,2~Peer 4,1~Peer 5,1                                      | ``
            Node 1: 4~Node 2: 2~Node 3: 2~Node 4: 1~Node 5: 1                                 | --column 3
            'seed' 'p2'~'seed' 'p3'~'p2' 'p3'~'p4' 'seed'~'p5' 'seed'                         | --edges
            a.org a.org/?p=2~a.org a.org/?p=3~a.org/?p=2 a.org/?p=3~a.org/?p=4 a.org~b.org/?p=5 a.org | --edges
            c0fa,4~17ab,2~2048,2~b3d1,1~9a0c,1                                                | ``
            degree,count~1,1~2,2~1,1~4,1                                                      | ``
            """)
    void readsAPlainFileWithoutAWarning(String text, String options) throws IOException {
        Shell.Said said = powerlaw(text, options);

        assertEquals(DEGREES, values(said));
        assertEquals("", said.err());
    }

    @ParameterizedTest
    @CsvSource({"1~1~2~2~5, true", "1~1~2~2~4, false", "degree~1~1~2~2~5, true", "degree~1~2~3~5~9, true"})
    void alphaRefusesADegreeThatNoPeerCanHave(String text, boolean isRefused) throws IOException {
        write(text);

        Shell.Said said = measure("alpha", "");

        assertEquals(isRefused ? ExitCode.USAGE : ExitCode.OK, said.exitCode(), said.err());
        assertEquals(isRefused, said.err().contains("measure powerlaw"), said.err());
        assertEquals("", measure("powerlaw", "").err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Peer A connected to B", "{\"from\": A, \"to\": B}", "degree=A", "(A, B)\t1"})
    void advisesAPatternForALog(String form) throws IOException {
        assertSays(powerlaw(edges(form), ""), ExitCode.USAGE, "--line");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<graphml><graph><edge source='a'",
                "PK\3\4\24\0",
                "graph G { a -- ",
                "<?xml?><a/>",
                "nodedef>a",
                ""
            })
    void advisesNoPatternIfTheCauseIsAnother(String text) throws IOException {
        Shell.Said said = powerlaw(text, "");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertFalse(said.err().contains("--line"), said.err());
    }

    private static String star(String form) {
        return IntStream.rangeClosed(1, 6)
                .mapToObj(leaf -> form.replace("K", Integer.toString(leaf)))
                .collect(Collectors.joining("~"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Node K: {'degree': 2}", "hub pK : {'rtt': 2}", "K: neighbours: {7, 8}"})
    void refusesLabelsBeforeBracesUnlessTheyAreCalledEdges(String form) throws IOException {
        assertSays(powerlaw(star(form), ""), ExitCode.USAGE, "--edges", "--line");
        assertEquals(Map.of(1, 6, 6, 1), values(powerlaw(star(form), "--edges")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 K: {'weight': 2}", "hub pK: {'weight': 2}", "p0 pK: {'rtt': 2}", "hub pK {'a': {}}"})
    void readsOtherStarsAsEdges(String form) throws IOException {
        assertEquals(Map.of(1, 6, 6, 1), values(powerlaw(star(form), "")));
    }

    @Test
    void readsAHubWhoseNeighboursAreLinked() throws IOException {
        assertEquals(
                Map.of(1, 4, 2, 2, 6, 1), values(powerlaw(star("seed pK : {'rtt': 2}") + "~p1 p2 : {'rtt': 2}", "")));
    }
}
