package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Printed output gives the same fit as a plain file of the same numbers, or dsim refuses it.
class PrintedSamplesTest {

    private static final int NODES = 120;

    @TempDir
    private Path directory;

    private static int degree(int node) {
        return (int) (2 * StrictMath.pow(NODES / (node + 1.0), 0.6));
    }

    /// A form for each node, in which K stands for the node's number and V for its degree.
    private static String rows(String form, String between) {
        return IntStream.range(0, NODES)
                .mapToObj(
                        node -> form.replace("K", Integer.toString(node)).replace("V", Integer.toString(degree(node))))
                .collect(Collectors.joining(between));
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private Shell.Said run(String text, String... options) throws IOException {
        Files.writeString(directory.resolve("file.txt"), text);
        return Shell.in(directory)
                .run(Stream.concat(
                                Stream.of("measure", "powerlaw", "file.txt", "--bootstrap", "0", "--json"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    /// The number of values and their exponent.
    private List<Double> fit(String text, String... options) throws IOException {
        Shell.Said said = run(text, options);
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        JsonNode fit = new ObjectMapper().readTree(said.out());
        return List.of(fit.get("n").asDouble(), fit.get("alpha").asDouble());
    }

    private void assertRefused(String text, String... advice) throws IOException {
        Shell.Said said = run(text);
        assertEquals(ExitCode.USAGE, said.exitCode(), said.out());
        for (String option : advice) {
            assertTrue(said.err().replaceAll("\\s+", " ").contains(option), said.err());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {*}                           | 'pK': V
            degrees: {*}                  | 'peer K': V
            Counter({*})                  | ('127.0.0.1', 6K): V
            defaultdict(<class 'int'>, {*}) | '10.0.0.K': 'V'
            {*}                           | "pK": V
            [*]                           | ('pK', np.int64(V))
            """)
    void fitsTheValuesOfDistinctNames(String whole, String pair) throws IOException {
        assertEquals(fit(rows("V", "\n")), fit(whole.replace("*", rows(pair, ", "))));
    }

    @Test
    void takesNoKeyForAHeader() throws IOException {
        assertEquals(fit("7\n9\n" + rows("V", "\n")), fit("{'degree': 7, 'id': 9, " + rows("'pK': V", ",\n ") + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {*}                        | K: V     | `, `
            degrees: {*}               | K: V     | `, `
            a graph~the degrees: {*}   | 'K': V   | `,~ `
            Counter({*})               | K: V     | `, `
            [*]                        | (K, V)   | `, `
            *                          | (K, V)   | ~
            """)
    @Tag("proof")
    void offersThreeReadingsOfNumbersAndEachWorks(String whole, String pair, String between) throws IOException {
        String text = whole.replace("*", rows(pair, between)).replace('~', '\n');
        String plain = rows("K V", "\n");

        assertRefused(text, "--column 2", "--counts", "--edges");
        assertEquals(fit(rows("V", "\n")), fit(text, "--column", "2"));
        assertEquals(fit(plain, "--counts"), fit(text, "--counts"));
        assertEquals(fit(plain, "--edges"), fit(text, "--edges"));
    }

    @Test
    void refusesAListOfAddresses() throws IOException {
        assertRefused("[" + rows("('127.0.0.1', 6K)", ", ") + "]", "--column 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"settings: {'n': 60, 'm': 2, 'seed': 1}", "settings: [('n', 60), ('m', 2)]"})
    void takesNoTitleForTheTable(String title) throws IOException {
        String degrees = lines(60, node -> "peer" + node + "\t" + degree(node));

        assertEquals(fit(degrees), fit(title + "\n" + degrees, "--column", "2"));
    }

    @Test
    void takesNoSettingsForALongLineOfData() throws IOException {
        String settings = "settings: {'n': 60, 'm': 2, 'seed': 1}\n";

        assertEquals(fit(rows("V", "\n")), fit(settings + rows("V", " "), "--column", "all"));
        assertRefused(rows("V", " ") + "\n" + settings);
        assertRefused(settings + "[" + rows("(K, V)", ", ") + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"K: V", "'pK': V"})
    void takesNoDictionariesOfRoundsForEdges(String pair) throws IOException {
        assertRefused(lines(3, round -> "Round " + round + " degrees: {" + rows(pair, ", ") + "}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"V K :", "pV pK :", "V K:", "V: K:", "V K: ", "V\tK:", "pV -> pK:", "localhost:6V localhost:6K :"
            })
    void readsEdgesWithAColonBeforeTheirAttributes(String edge) throws IOException {
        assertEquals(fit(rows("V K", "\n"), "--edges"), fit(rows(edge + " {'weight': 2}", "\n")));
    }

    /// The ends are recognized by their common nodes, so each node is linked to the two nodes after it.
    @Test
    void readsEdgesWithAWordBeforeThemAndAColonAfterThem() throws IOException {
        String edges = lines(2 * NODES, edge -> edge / 2 + " " + (edge / 2 + 1 + edge % 2));

        assertEquals(fit(edges, "--edges"), fit(edges.replaceAll("(?m)^.+$", "Edge $0: {'weight': 2}")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'ipv4': True}", "{'rtt_p50': 16, 'up': True}", "{0: {'weight': 2}, 1: {'weight': 3}}"})
    void readsEdgesWhoseAttributesHaveDigitsInTheirKeys(String attributes) throws IOException {
        assertEquals(fit(rows("V K", "\n"), "--edges"), fit(rows("pV pK : " + attributes, "\n")));
    }

    @Test
    void countsALoneColonBetweenTheEndsAsAColumn() throws IOException {
        assertEquals(
                fit(rows("V K", "\n"), "--edges"),
                fit(rows("V : K : {'weight': 2}", "\n"), "--edges", "--column", "1,3"));
    }

    @Test
    void readsTheWeightedEdgesOfAHubWithoutANumber() throws IOException {
        String edges = rows("seed peerK", "\n") + "\npeer1 peer2\npeer1 peer3\npeer1 peer4\n";

        assertEquals(fit(edges, "--edges"), fit(edges.replace("\n", " : {'weight': 2}\n")));
    }

    @Test
    void takesNoHubForTheLabelOfDictionaries() throws IOException {
        String edges = "alice bob\nalice carol\nalice dave\nalice eve\nbob carol\n";

        assertEquals(fit(edges, "--edges"), fit(edges.replace("\n", " : {'weight': 2}\n")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"edges: [('a', 'b'), ('a', 'c'), ('b', 'c')]", "p0=3 p1=1 p2=1 p3=1", "0-1 0-2 0-3 1-2"})
    void takesNoSettingsForDataWithoutPlainNumbers(String data) throws IOException {
        assertRefused("config: {'n': 200, 'm': 2, 'seed': 1}\n" + data);
    }

    /// "Frequency table" is a title above values and counts, but "frequency k" is a header above counts and values.
    @ParameterizedTest
    @ValueSource(strings = {"Frequency distribution:", "Sorted degrees:", "frequency k", "('count', 'k')"})
    void asksForTheValuesIfOnlyOneWordPutsTheCountsFirst(String title) throws IOException {
        List<Double> expected = fit(rows("K V", "\n"), "--counts");
        String valuesFirst = title + "\n" + rows("(K, V)", "\n");

        assertEquals(ExitCode.USAGE, run(valuesFirst, "--counts").exitCode());
        assertEquals(expected, fit(valuesFirst, "--counts", "--column", "1"));
        assertEquals(expected, fit(title + "\n" + rows("(V, K)", "\n"), "--counts", "--column", "2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"degree count", "Degree distribution:", "Frequency of each degree:"})
    void readsValuesAndThenCountsBelowOtherTitles(String title) throws IOException {
        assertEquals(fit(rows("K V", "\n"), "--counts"), fit(title + "\n" + rows("(K, V)", "\n"), "--counts"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Round #/30: ", "Round # (n=120): ", "n=120, m=#: ", "Round #:  "})
    void takesNoLabelsWithSeveralNumbersForEdges(String label) throws IOException {
        assertRefused(lines(30, round -> label.replace("#", Integer.toString(round)) + "{" + rows("K: V", ", ") + "}"));
    }

    @Test
    void readsAFewDegreesBelowASummary() throws IOException {
        String degrees = "{'a': 1, 'b': 1, 'c': 2, 'd': 1, 'e': 5, 'f': 3}";

        assertEquals(
                fit("1\n1\n2\n1\n5\n3\n"),
                fit("Number of peers: 6\nLargest degree seen: 5\nDegrees of the peers: " + degrees));
    }

    @Test
    void readsEdgesBelowSettings() throws IOException {
        String edges = rows("K V", "\n");

        assertEquals(fit(edges, "--edges"), fit("settings: {'n': 60, 'm': 2}\n" + edges));
    }

    @Test
    void findsTheCountsOfPairsByTheirHeader() throws IOException {
        assertEquals(
                fit(rows("K V", "\n"), "--counts"), fit("('count', 'degree')\n" + rows("(V, K)", "\n"), "--counts"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Peer 6K neighbours: ['127.0.0.1:6001']", "Peer 6K joined", "the peer\t6K"})
    void fitsPortsOnlyOnRequest(String form) throws IOException {
        String log = lines(60, node -> form.replace("K", Integer.toString(100 + node)));

        assertRefused(log, "--column 2");
        assertEquals(fit(lines(60, node -> Integer.toString(6100 + node))), fit(log, "--column", "2"));
    }

    @Test
    void refusesIdsFromTwentyUpThatRepeatEvenly() throws IOException {
        assertRefused(lines(50, line -> "Peer " + line % 20), "--column 2");
    }

    @Test
    void fitsAColumnThatLacksOneSignOfPorts() throws IOException {
        String ports = lines(60, node -> "Peer," + (6000 + node));

        assertEquals(60, fit("kind,size\n" + ports).getFirst(), "a header");
        assertEquals(19, fit(lines(19, node -> "Peer," + (6000 + node))).getFirst(), "few numbers");
        assertEquals(62, fit(ports + "\nPeer,6000".repeat(2)).getFirst(), "a frequent number");
        assertEquals(61, fit(ports + "\nPeer,20000").getFirst(), "a tail");
        assertEquals(
                60, fit(lines(60, node -> "city" + node + "," + (6000 + node))).getFirst(), "different words");
    }
}
