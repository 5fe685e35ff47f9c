package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.stats.Tally;
import dsim.reports.table.TableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The graphs are triangles, paths and stars, whose degrees are known. In these logs, a tilde is a line break.
class LoggedLinksTest {

    private static GraphDegrees read(String log) {
        LoggedLinks links = new LoggedLinks();
        String[] lines = log.split("~", -1);
        for (int i = 0; i < lines.length; i++) {
            String[] groups = lines[i].split(" knows ", -1);
            links.add(i + 1, groups[0], groups[1]);
        }
        return links.degrees("from a test");
    }

    /// The degree of each node, in ascending order.
    private static List<Integer> degrees(GraphDegrees graph) {
        Tally tally = graph.tally();
        List<Integer> degrees = new ArrayList<>();
        for (int i = 0; degrees.size() < tally.n(); i++) {
            degrees.addAll(Collections.nCopies((int) tally.count(i), (int) tally.value(i)));
        }
        return degrees;
    }

    /// A triangle with one further node. In a form, # stands for the last digit of a port.
    private static String triangleWithTail(String peer, String neighbour) {
        List<String> lines = new ArrayList<>();
        for (String ends : List.of("12", "23", "31", "41")) {
            lines.add(peer.replace('#', ends.charAt(0)) + " knows " + neighbour.replace('#', ends.charAt(1)));
        }
        return String.join("~", lines);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost:600#",
                "127.0.0.1:600#",
                "0.0.0.0:600#",
                "127.0.0.1 : 600#",
                "127.0.0.1: 600#",
                "localhost 600#",
                "127.0.0.1 port 600#",
                "['127.0.0.1', 600#]",
                "('127.0.0.1', 600#)",
                "('localhost', 600#)",
                "('0.0.0.0', 600#)",
                "/127.0.0.1:600#",
                "localhost/127.0.0.1:600#",
                "my-laptop/127.0.0.1:600#",
                "0.0.0.0/0.0.0.0:600#",
                "localhost/<unresolved>:600#"
            })
    void knowsAPeerOfThisMachineUnderEachName(String address) {
        for (String peer : List.of("600#", "localhost:600#", "('0.0.0.0', 600#)", address)) {
            for (String neighbour : List.of(address, "[" + address + "]", "{" + address + "}")) {
                String log = triangleWithTail(peer, neighbour);

                GraphDegrees graph = read(log);

                assertEquals(List.of(1, 2, 2, 3), degrees(graph), log);
                assertEquals(Optional.empty(), graph.doubt(), log);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1 knows (3, 4)~3 knows 4                                | 2 2 2
            1 knows ('seed', 3)~3 knows seed                        | 2 2 2
            17 knows movie:17~movie:17 knows 3                      | 1 1 2
            1 knows ('10.0.0.2', 2)~2 knows 1                       | 1 1 2
            1 knows 127.0.0.10:2~2 knows 1                          | 1 1 2
            1 knows notlocalhost:2~2 knows 1                        | 1 1 2
            1 knows localhost:2a~2a knows 1                         | 1 1 2
            1 knows ('localhost', 'b')~b knows 1                    | 1 1 2
            1 knows ('localhost', 2, 3)~2 knows 1                   | 1 1 1 3
            1 knows ['localhost', 2]~2 knows 1                      | 1 1 2
            localhost knows 127.0.0.1~127.0.0.1 knows 0.0.0.0       | 1 1 2
            h:1 knows ('h', 2)~h:2 knows ('h', 3)                   | 1 1 2
            1 knows {2: 7, 3: 7}~2 knows - 3 <->~4 knows []         | 0 2 2 2
            """)
    void keepsOtherNamesApart(String log, String degrees) {
        assertEquals("[" + degrees.replace(" ", ", ") + "]", degrees(read(log)).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            600#           | ('10.0.0.7', 600#)
            p#             | localhost:600#
            #              | ('127.0.0.1', 600#)
            localhost:600# | 600#
            """)
    void refusesALogInWhichNoPeerIsAnyonesNeighbour(String peer, String neighbour) {
        assertThrows(TableException.class, () -> read(triangleWithTail(peer, neighbour)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 knows [2]~2 knows 3 4~3 knows [1] since 12~4 knows [1] since 13 | 3
            1 knows [0]~2 knows 2 peers: [0, 1]                               | 2
            1 knows 0~2 knows 2 peers: {0, 1}                                 | 2
            1 knows Peer 0~2 knows Peer 0, Peer 1                             | 1
            1 knows 0~2 knows 0 and 1                                         | 2
            p1 knows p2~p2 knows p3~p3 knows p4~p4 knows p1.                  | 4
            """)
    void refusesOtherWordsAmongTheNeighboursAndNamesTheLine(String log, int line) {
        String message = assertThrows(TableException.class, () -> read(log)).brief();

        assertTrue(message.startsWith(line + ":"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "p1 knows seed, p2~p2 knows seed",
                "p1 knows seed p2~seed knows p2",
                "ann knows bob cy~bob knows cy",
                "1 knows -> [2, 3]~2 knows -> [3]"
            })
    void aWordThatClearlyNamesANodeIsANode(String log) {
        assertEquals("[2, 2, 2]", degrees(read(log)).toString());
    }

    /// A star with three leaves. Only a port belongs to the host before it.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1 knows {10.0.0.5: 1, 10.0.0.6: 1, 10.0.0.7: 2000}",
                "10.0.0.1 knows 10.0.0.5 10.0.0.6 7",
                "10.0.0.1 : 6001 knows 10.0.0.5 : 6001, 10.0.0.5 : 6002, lab.example.org 6001",
                "6001 knows localhost 6002 6003 6004",
                "6001 knows [['127.0.0.1', 6002], ['127.0.0.1', 6003], ['127.0.0.1', 6004]]"
            })
    void joinsEachHostWithItsPortsOnly(String log) {
        assertEquals(List.of(1, 1, 1, 3), degrees(read(log)));
    }

    @Test
    void saysHowALineWasRead() {
        String reading = new LoggedLinks().add(1, "p7", "-> p1, p2").get();

        assertTrue(reading.contains("'p7'") && reading.contains("2 neighbours"), reading);
        assertTrue(read("1 knows 2").summary().contains("from a test"));
    }

    @Test
    void refusesSeveralNamesForOnePeer() {
        assertThrows(TableException.class, () -> read("New York knows Rome"));
    }
}
