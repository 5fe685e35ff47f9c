package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeighbourListTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [{ip=a, port=6001}, {ip=b, port=6002}] | a:6001 b:6002
        [{port=6001, ip=a}, {port=6002, ip=b}] | a:6001 b:6002
        of 6000: a:6001, b:6002                | a:6001 b:6002
        {a=[6001, 6002]}                       | a:6001 a:6002
        a:6001 since Jan 1 2000                | a:6001
        dict_keys([6001, 6002])                | 6001 6002
        frozenset({6001, 6002})                | 6001 6002
        (6001, 6002)                           | 6001 6002
        ('a', 'b')                             | a b
        [Peer(2), Peer(3)]                     | (2) (3)
        [2, 3]                                 | 2 3
        a:6001 (3), b:6002 (1)                 | a:6001 b:6002
        a and b                                | a b
        6001, 6002, and 6003                   | 6001 6002 6003
        """)
    void findsEachNeighbour(String value, String neighbours) {
        assertEquals(List.of(neighbours.split(" ")), NeighbourList.split(value, Set.of("a", "b")::contains));
    }

    /// An item that stays whole names no node, so the user gets a warning.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        (2, 3)             | (2, 3)
        {2: 3}             | 2: 3
        {6001: 6002}       | 6001: 6002
        {6001: False}      | 6001: False
        [(6001, 6002)]     | (6001, 6002)
        6001 and 2         | 6001 and 2
        a (3), b (1)       | a (3), b (1)
        6001 (3)           | 6001 (3)
        2 (3), 4 (1)       | 2 (3), 4 (1)
        (2): [6001, 6002]  | (2): [6001, 6002]
        [[a, 3], [b, 1]]   | [[a, 3], [b, 1]]
        {6001: [3, 4]}     | {6001: [3, 4]}
        {6001: {6002: 1}}  | {6001: {6002: 1}}
        {a=[b], b=[a]}     | {a=[b], b=[a]}
        a: 3, 4            | a: 3, 4
        a and not b        | a and not b
        a and 2 others     | a and 2 others
        """)
    void doesNotSplitWhatIsAmbiguous(String value, String item) {
        assertEquals(List.of(item), NeighbourList.split(value, Set.of("a", "b")::contains));
        assertEquals(Optional.empty(), NeighbourList.withoutDegree(item, Set.of("a", "b")::contains));
    }
}
