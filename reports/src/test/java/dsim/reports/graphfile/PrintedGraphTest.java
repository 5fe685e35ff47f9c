package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The graph is a triangle of A, B and C, with the further edge from C to D. So its degrees are 2, 2, 3 and 1. A tilde
/// is a line break.
class PrintedGraphTest {

    /// The four nodes in each of the ways in which Python prints a name.
    private static final List<List<String>> NAMES = List.of(
            List.of("0", "1", "2", "3"),
            List.of("'p1'", "'p2'", "'p3'", "'p4'"),
            List.of("'New York'", "\"O'Hara, #2\"", "'Paris (Texas)'", "':)'"),
            List.of("('127.0.0.1', 6001)", "('127.0.0.1', 6002)", "('localhost', 6001)", "('::1', 6001, 0, 0)"),
            List.of("(0, 0)", "(0, 1)", "(1, 0)", "(1, 1)"),
            List.of("np.int64(0)", "np.int64(1)", "np.int64(2)", "np.int64(3)"),
            List.of("Peer(id=0, up=True)", "Peer(id=1, up=True)", "Peer(id=2, up=True)", "Peer(id=3, up=True)"));

    private static String text(String form, List<String> names) {
        return form.chars()
                .mapToObj(c -> c >= 'A' && c <= 'D' ? names.get(c - 'A') : Character.toString(c == '~' ? '\n' : c))
                .collect(Collectors.joining());
    }

    private static GraphDegrees read(String text, boolean isGraph) {
        return new GraphFile("file", text.replace('~', '\n'), Optional.empty())
                .read(isGraph)
                .orElseThrow();
    }

    private static GraphDegrees read(String text, GraphFormat format) {
        return new GraphFile("file", text, Optional.of(format)).read(true).orElseThrow();
    }

    private static void assertGraph(GraphDegrees graph, String text) {
        List<String> degrees = IntStream.range(0, 3)
                .mapToObj(i -> graph.tally().count(i) + " of " + graph.tally().value(i))
                .toList();
        assertEquals(List.of("1 of 1.0", "2 of 2.0", "1 of 3.0"), degrees, text);
        assertEquals(4, graph.tally().n(), text);
        assertEquals(Optional.empty(), graph.doubt(), text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(A, B)~(A, C)~(B, C)~(C, D)",
                "[A, B],~[A, C],~~[B, C],\r~[C, D]~",
                "edges:~{A, B}~{A, C}~frozenset({B, C})~{C, D}",
                "# weights~(A, B, 0.5)~(A, C, 0.5)~(B, C, 1.5)~(C, D, 0.5)",
                "(A, B, {})~(A, C, {'weight': 2})~(B, C, {})~(C, D, {})",
                "```~(A, B)~(A, C)~(B, C)~(C, D)~```",
                "[(A, B), (A, C), (B, C), (C, D)]",
                "all edges: {(A, B),~ (A, C),~ (B, C),~ (C, D)}",
                "[{'from': A, 'to': B}, {'from': A, 'to': C}, {'from': B, 'to': C}, {'from': C, 'to': D}]",
            })
    void readsPrintedEdges(String form) {
        for (List<String> names : NAMES) {
            assertGraph(read(text(form, names), true), text(form, names));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source,target~[AS 0] Net,[AS 1] Net~[AS 0] Net,[AS 2] Net~[AS 1] Net,[AS 2] Net~[AS 2] Net,[AS 3] Net",
                "time,source,target~[4 Mar 10:00],a,b~[4 Mar 10:01],a,c~[4 Mar 10:02],b,c~[4 Mar 10:03],c,d"
            })
    void leavesATableWhoseRowsBeginWithABracket(String table) {
        assertGraph(
                new GraphFile("file", table.replace('~', '\n'), Optional.empty()).readColumns("source", "target"),
                table);
    }

    @Test
    void readsTheChosenColumnsOfPrintedTriples() {
        String text = text("(0, A, B)~(1, A, C)~(2, B, C)~(3, C, D)", NAMES.getFirst());

        assertGraph(new GraphFile("file", text, Optional.empty()).readColumns("2", "3"), text);
    }

    @Test
    void keepsTheKindOfGraphThatTheFirstCommentStates() {
        String text = "% bip\n(1, 1)\n(1, 2)\n(2, 1)";

        assertEquals(4, read(text, true).tally().n());
        assertEquals(4, read(text, GraphFormat.EDGELIST).tally().n());
    }

    @Test
    void readsEdgesBetweenAddressesFromJson() {
        List<String> names = IntStream.range(0, 4)
                .mapToObj(i -> "['127.0.0.1', 600" + i + "]")
                .toList();
        String text = text("A B~A C~B C~C D", names);

        assertGraph(read(text, true), text);
    }

    @Test
    void takesNoTableOfRepeatedMeasurementsForAnAdjacencyList() {
        String table = "# seed: 1\ndegree,range\n" + "1,[0 3]\n2,[1 4]\n".repeat(5);

        assertEquals(Optional.empty(), new GraphFile("file", table, Optional.empty()).read(false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[0, 1, 1, 0], [1, 0, 1, 0], [1, 1, 0, 1], [0, 0, 1, 0]]",
                "[0, 1, 1, 0]~[1, 0, 1, 0]~[1, 1, 0, 1]~[0, 0, 1, 0]",
                "[[0. 1. 1. 0.]~ [1. 0. 1. 0.]~ [1. 1. 0. 1.]~ [0. 0. 1. 0.]]",
            })
    void readsAPrintedMatrix(String text) {
        assertGraph(read(text, true), text);
        assertGraph(read(text, false), text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A: {B, C}~B: {C}~C: {D}~D: set()",
                "A: [B]~A: [B, C]~B: [C]~C: [D]~A: [B, C]~B: [C]~C: [D]",
                "the overlay~A [B, C]~B [A, C]~C [A, B, D]~D [C]",
                "A -> (B, C)~B -> (C,)~C -> (D,)~D -> ()",
                "(A, [B, C])~(B, [C])~(C, [D])~(D, [])",
                "A {B: {}, C: {}}~B {C: 0.5}~C {D: {}}~D {}",
                "{A: [B, C], B: [C], C: [D]}",
                "the overlay: {A: {B, C}, B: {C}, C: {D}, D: set()}",
                "defaultdict(<class 'set'>,~  {A: {B,~ C},~ B: {C},~ C: {D}})",
                "defaultdict(<function <lambda> at 0x7f3a>, {A: [B, C], B: [C], C: [D]})",
                "dict_items([(A, [B, C]), (B, [C]), (C, deque([D], maxlen=3))])",
            })
    void readsPrintedNeighboursWithAndWithoutOptions(String form) {
        for (List<String> names : NAMES) {
            String text = text(form, names);
            assertGraph(read(text, false), text);
            assertGraph(read(text, true), text);
            assertGraph(read(text, GraphFormat.ADJLIST), text);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A B~A C~B C~C D",
                "A -> B~A -> C~B -> C~C -> D",
                "A B {}~A C {}~B C {}~C D {}",
                "from\tto~A\tB~A\tC~B\tC~C\tD",
                "\"A\",\"B\"~\"A\",\"C\"~\"B\",\"C\"~\"C\",\"D\""
            })
    void readsAddressesInAPlainList(String form) {
        assertGraph(read(text(form, NAMES.get(3)), true), form);
    }

    @Test
    void aNodeIsTheSameWithAndWithoutQuotes() {
        assertGraph(
                read(
                        "New York: ['Rome', 'p3']~Rome: ['New York', 'p3']~p3: ['Paris (Texas)']~Paris (Texas): []",
                        false),
                "");
    }

    @Test
    void bracketsThatPairUpBelongToAName() {
        List<String> names = List.of("Paris (Texas)", "Paris (France)", "peer[3]", "f(x)");

        assertGraph(read(text("A,B~A,C~B,C~C,D", names), true), "edges");
        assertGraph(read(text("A\tB\tC~B\tC~C\tD~D", names), GraphFormat.ADJLIST), "adjacency list");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            EDGELIST | (0 1)~(0 2)~(1 2)                | '(0'
            EDGELIST | Edge(1, 2)~Edge(1, 3)~Edge(2, 3) | 'Edge(1'
            EDGELIST | (0, 1): 0.5~(0, 2): 0.7          | '0:1'
            EDGELIST | Edge: (1, 0)~Edge: (2, 0)~Edge: (2, 1) | line 1
            ADJLIST  | Peer 1: [2, 3]~Peer 2: [1]       | 'Peer 1'
            ADJLIST  | 1: [(2, 5), (3, 7)]~2: [(1, 5)]  | '1:5'
            ADJLIST  | [[1, 2], [0], [0]]               | the first item
            """)
    void refusesNamesThatMayBeMisread(GraphFormat format, String form, String expected) {
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> read(form.replace('~', '\n'), format))
                        .getMessage());

        assertTrue(message.contains(expected), message);
    }

    @Test
    void namesTheLineAtWhichAFileWasCutOff() {
        assertTrue(refusal("(1, 2)~".repeat(150) + "(3, ", true).startsWith("line 151: "));
    }

    @Test
    void doesNotFitAColumnOfPrintedEdgesAsMeasurements() {
        assertTrue(refusal("(0, 1, 0.5)~(0, 2, 0.5)~(1, 2, 0.5)", false).contains("--edges"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[3, 1, 2, 2, 1]", "1: [1, 2, 3, 4, 5, 6, 7, 8, 9]~2: [1, 1, 2]"})
    void leavesPrintedMeasurementsAlone(String form) {
        assertEquals(Optional.empty(), new GraphFile("file", form.replace('~', '\n'), Optional.empty()).read(false));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void sendsAPlainAdjacencyListToItsFormat(int raggedness) {
        String lists = IntStream.range(0, 60)
                .mapToObj(node -> IntStream.rangeClosed(0, 4 + node % (raggedness + 1))
                        .mapToObj(i -> "p" + (i == 0 ? node : (node * node + 7 * i) % 60))
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining("~"));

        String advice;
        try {
            advice = read(lists, true).doubt().orElseThrow();
        } catch (IllegalArgumentException refusal) {
            advice = String.valueOf(refusal.getMessage());
            assertTrue(raggedness == 0 || !(refusal instanceof AmbiguousEndsException), advice);
        }

        assertTrue(advice.contains("--format adjlist"), advice);
    }

    private static String refusal(String form, boolean isGraph) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> read(form, isGraph))
                .getMessage());
    }
}
