package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.stats.Tally;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the files of these tests, a tilde is a line break. A star has one node of degree 3 and three of degree 1.
class GraphFileTest {

    private static GraphDegrees read(String form, boolean isGraph) {
        return new GraphFile("file", form.replace('~', '\n'), Optional.empty())
                .read(isGraph)
                .orElseThrow();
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
                "digraph G { a -> {b, c,~d} }",
                "graph { {rank=same; b, c} {b:n, \"c\"} -- a [w=1, x=2]; a -- subgraph s {\"d, e\"} }",
                "digraph G {~graph [~]~a -> b; a -> c; a -> d }",
                "c a star~~p edge 4 3~e 1 2~ e 1 3~e 4 1",
                "%%MatrixMarket matrix coordinate real symmetric~4 4 4~2 1 0.5~3 1 1~4 1 2~4 4 1",
                "%%MatrixMarket matrix coordinate pattern general~1 3 3~1 1~1 2~1 3",
                "*Vertices 4~1 \"a b\"~*Arcs~1 2 1.5~*Edgeslist~1 3 4",
                "*Partition p~*Vertices 4~1~1~2~2~*Vector v~*Vertices 4~1~2~3~4~*Network n~*Vertices 4~*Arcs~1 2~1 3~1 4",
                "*Vertices 4~*Arcs :1 \"likes\"~1 2~*Arcs~2: 1 3 1~1: 4 1",
                "p edge 4 6~e 1 2~e 1 3~e 4 1",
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
                "4 3~1 2 0.5~1 3 0.5~1 4 0.5",
                "4 3~a b~a c~a d",
                "4 6~0 1~1 0~0 2~2 0~0 3~3 0~0 0~1 1~2 2~3 3~1 1~2 2",
                "4 4 3~1 2~1 3~1 4",
                "4 2~3 2~1 2~2 2",
                "b a friend~c a friend~d a friend",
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
                "graph {~a -- {b, c}~a -- d, e~} | false | invalid DOT in line 3",
                "graph {~a -- b~a -- ;~} | false | invalid DOT in line 3",
                "<graphml><graph/></graphml> | false | no edges",
                "p edge 4 3~e 1 2~e 1 3 | false | line 1: 3 edges are declared, but the file has 2",
                "*Vertices 3~1 \"a\" 0.5 0.5~2 \"b\" 0.1 0.5 | false | no edges",
                "6 9~2 3 4~1 3 4~1 2 4~1 2 3 5 | false | the file ends after 4 of 6 nodes",
                "% graph of Monday~7 9 4~1 3~5 2 8 8 | false | --column NAME",
                "a pp b~a pp c~a pd d~d pp e | true | --format sif",
                "1 pp 2~1 pp 3~2 pp 3 | true | line 2: 'pp' may be a relation",
                "4 3~1 2~1 3~1 4 | true | line 1: '4 3' may be an edge, or the numbers",
                "4 60~1 2~1 3~1 4 | true | (3 follow)",
                "nodedef>name~a | false | save a graph as GraphML",
            })
    void refusesWithThePlaceOrARemedy(String form, boolean isGraph, String expected) {
        String message = assertThrows(IllegalArgumentException.class, () -> read(form, isGraph), form)
                .getMessage();

        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "g.adjlist | Ada Stone\tBen Hill\tCy\tDi Ford~Ben Hill~Cy~Di Ford",
                "g.adjlist | Ada Stone\tBen\tCy\tDi~Ben~Cy~Di",
                "g.adjlist | Ada Stone,Ben Hill,Cy,Di~Ben Hill,Ada Stone",
                "g.adjlist | Ada Stone\t3~Ben Hill\t{}~Cy\t{'weight': 2}~Di\t{}~Cy\t0",
                "g.adjlist | Ada Stone,3~Ben Hill,{'a': 1, 'b': 2}~Cy,{}~Di,{}",
                "g.adjlist | a\tb c d~b\ta",
                "g.adjlist | a: b, c, d~b:~c~d",
                "g.adjlist | a b,c,d~b a",
                "g.adjlist | 1\t2 3\t4",
                "g.sif | a pp b c~d pd a~b",
                "g.sif | Ada Stone\tworks with\tBen Hill\tCy~Di\tpp\tAda Stone",
            })
    void readsAStarByTheEndingOfItsName(String name, String form) {
        assertStar(
                new GraphFile(name, form.replace('~', '\n'), Optional.empty())
                        .read(false)
                        .orElseThrow(),
                form);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "g.graph | 500 499 1~2 1 3 2 | called a graph",
                "g.txt | 500 499 001~2 1 3 2 | the file ends after 1 of 500 nodes",
                "g.net.gz | 3~1~2 | called a graph",
                "road-graph.txt | 500 499~2 3 7~1 | called a graph",
                "g.adjlist | Ada Stone\tBen Hill\tCy Moor | line 1: a space may separate",
                "g.adjlist | \"Ada Stone\" Ben Cy | line 1: a name with a space",
                "g.sif | a pp b~a c | line 2",
            })
    void refusesAMalformedFileWithTheNameOfAGraph(String name, String form, String expected) {
        String message = assertThrows(
                        IllegalArgumentException.class,
                        () -> new GraphFile(name, form.replace('~', '\n'), Optional.empty()).read(false))
                .getMessage();

        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "graph.txt | 3~1~2",
                "graph.csv | node,links~1,3~2,1",
                "graph-degrees.txt | 3 1 1~2 2",
                "values.txt | 9 4~2 2 1 1~1 1 3~1 2 2 1~1 1 1 2~3 1",
                "values.vec | *Vertices 3~1~2~2",
            })
    void leavesMeasurementsAlone(String name, String form) {
        assertEquals(Optional.empty(), new GraphFile(name, form.replace('~', '\n'), Optional.empty()).read(false));
    }
}
