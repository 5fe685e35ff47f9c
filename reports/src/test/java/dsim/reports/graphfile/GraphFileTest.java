package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.stats.Tally;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the files of these tests, a tilde is a line break. A star has one node of degree 3 and three of degree 1. */
class GraphFileTest {

    private static GraphDegrees read(String form, boolean isGraph) {
        return GraphFile.read("file", form.replace('~', '\n'), isGraph).orElseThrow();
    }

    private static void assertStar(GraphDegrees graph, String form) {
        Tally degrees = graph.tally();
        assertEquals(List.of(4L, 3L, 3.0), List.of(degrees.n(), degrees.count(0), degrees.value(1)), form);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<graphml><key id='r' attr.type='integer'/><graph><edge source='a' target='b'/><node"
                        + " id='c'><graph><edge source='a' target='c'/></graph></node><edge source='d'"
                        + " target='a'></edge></graph></graphml>",
                "<gexf><graph><nodes><node id='a'><attvalues><attvalue id='0'/></attvalues></node></nodes><edges><edge"
                        + " source='a' target='b'/><edge source='a' target='c'/><edge source='a'"
                        + " target='d'/></edges></graph></gexf>",
                "Creator \"x\"~graph~[ node [ id 99999999999 w 1.0E-05 ] edge [ source 99999999999 target \"b\" ]"
                        + " edge [ source 99999999999 target 3 ] edge [ source 4 target 99999999999 ] ]",
                "// a star~digraph G { b [label=<<i>b</i>>]; c; \"a\":n -> {b c} [w=-1.5]; d -> a }",
                "digraph G {~graph [~]~a -> b; a -> c; a -> d }",
                "c a star~~p edge 4 3~e 1 2~ e 1 3~e 4 1",
                "%%MatrixMarket matrix coordinate real symmetric~4 4 4~2 1 0.5~3 1 1~4 1 2~4 4 1",
                "%%MatrixMarket matrix coordinate pattern general~1 3 3~1 1~1 2~1 3",
                "*Vertices 4~1 \"a b\"~*Arcs~1 2 1.5~*Edgeslist~1 3 4",
                "*Vertices 4 1~*Matrix~1 1 2",
                "% a star~4 3 1~2 9 3 9 4 9~1 9~1 9~1 9",
                ";a;b;c;d~b;1;0;0;0~a;0;1;2,5;1~c;0;0;0;0~d;0;0;0;0",
                "0.0 1.0 1.0 1.0~1.0 0.0 0.0 0.0~1.0 0.0 0.0 0.0~1.0 0.0 0.0 0.0",
                "#a.py~# GMT Mon Jan  5 10:00:00 2026~# ~0 1 2 3~1~2~3",
                "#a.py~# GMT Mon Jan  5 10:00:00 2026~# ~0 3~1 {}~2 {}~3 {}~1 0",
                "% bip unweighted~% 3 1 3~1 1~1 2~1 3",
                "Source,Target~Nan,NA~Nan,#tag~#more,Nan",
                "Id,Source,Target,Type,Weight~0,a,b,Undirected,1.0~1,a,c,Undirected,1.0~2,a,d,Undirected,1.0",
                "a b {}~a c {'weight': 2, 'colour': 'red'}~a d {}",
                "# Nodes: 4 Edges: 5~# FromNodeId\tToNodeId~0\t1~1\t0~0\t2~0\t3~3\t3",
                "from;to~1;2~1;3~4;1",
                "from,to~mean,b~mean,c~mean,d",
                "node1,node2~node1,node3~node1,node4",
            })
    void recognisesAStar(String form) {
        assertStar(read(form, false), form);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",0,1~0,7,1~1,7,2~2,7,3",
                "\"\",\"V1\",\"V2\"~\"1\",7,1~\"2\",7,2~\"3\",7,3",
                "id1,id2~7,1~7,2~7,3",
                "a -> b~a -> c~a -> d",
                "peer,friend~p1,p2~p1,p3~p1,p4",
                "#My graph~a b~a c~d a",
            })
    void readsAStarThatIsSaidToBeAGraph(String form) {
        assertStar(read(form, true), form);
    }

    @Test
    void saysWhatWasMergedAndLeftOut() {
        assertEquals(
                "DOT, directed: the degrees of 3 nodes with 1 undirected link; 1 repeated or opposite edge merged; 1"
                        + " loop left out",
                read("digraph { a -> b -> a; c -> c }", false).summary());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "peer,friend~a,b~a,c | true | source and target",
                "1 2~1 3~2 4 5~3 4 | true | line 3: expected an edge of 2 cells",
                "a b 1~a c 2~b c 5~c d 1 | false | --edges for the degrees, or --column 3",
                "id,friend~1,2~1,3~2,3~3,4 | false | --edges",
                "%%MatrixMarket matrix coordinate pattern general~3 3 2~1 2 | false | line 2: 2 entries are declared",
                "*Vertices 2~*Edges~~1 3 | false | line 4: an edge from 1 to 3",
                "*Vertices 2000000000~*Edges | false | at most",
                "p edge 3 1~c~e 1 x | false | line 3",
                "graph {~a -- b~a -- ;~} | false | invalid DOT in line 3",
                "<graphml><graph/></graphml> | false | no edges",
                "nodedef>name~a | false | save a graph as GraphML",
            })
    void refusesWithThePlaceOrARemedy(String form, boolean isGraph, String expected) {
        String message = assertThrows(IllegalArgumentException.class, () -> read(form, isGraph), form)
                .getMessage();

        assertTrue(message.contains(expected), message);
    }
}
