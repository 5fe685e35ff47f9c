package dsim.reports.graphfile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.reports.table.MalformedTextException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodePagesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "graph [ node [ id 1 label \"José\" ] ]",
                "*Vertices 1\n1 \"José\"\n*Edges\n",
                "<?xml version='1.0' encoding='ISO-8859-1'?><graphml><node id='José'/></graphml>"
            })
    void areReadInFormatsThatAllowThem(String graph) {
        assertEquals(graph, GraphFile.decode(graph.getBytes(ISO_8859_1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source,target\nJosé,Ana\n",
                "graph { José -- Ana }",
                "graph [ node [ id 1 ] ]\n\0",
                "<graphml><node id='José'/></graphml>",
                "<?xml version='1.0' encoding='UTF-8'?><graphml><node id='José'/></graphml>"
            })
    void areRefusedElsewhere(String graph) {
        assertThrows(MalformedTextException.class, () -> GraphFile.decode(graph.getBytes(ISO_8859_1)));
    }
}
