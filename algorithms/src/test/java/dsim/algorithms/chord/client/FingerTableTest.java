package dsim.algorithms.chord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.IdSpace;
import dsim.algorithms.chord.protocol.Peer;
import dsim.document.Table;
import dsim.document.Value;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

class FingerTableTest {

    private static Peer member(int id) {
        return new Peer(BigInteger.valueOf(id), Address.of("n" + id, 1));
    }

    /** The example of Stoica et al. 2003: the fingers of node 8 are 14, 14, 14, 21, 32 and 42. */
    @Test
    void showsTheTableOfThePaper() {
        Table table = FingerTable.of(
                new Fingers(member(8), ImmutableList.of(member(14), member(21), member(32), member(42))),
                new IdSpace(6));

        assertEquals(
                List.of(
                        List.of("1 to 3", "9", "14", "n14"),
                        List.of("4", "16", "21", "n21"),
                        List.of("5", "24", "32", "n32"),
                        List.of("6", "40", "42", "n42")),
                Lists.transform(table.rows(), row -> Lists.transform(row, cell -> ((Value.Text) cell).text())));
    }
}
