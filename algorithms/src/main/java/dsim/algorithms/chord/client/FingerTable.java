package dsim.algorithms.chord.client;

import com.google.common.collect.ImmutableSet;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.IdSpace;
import dsim.algorithms.chord.protocol.Peer;
import dsim.document.Column;
import dsim.document.Table;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows the fingers of a member as textbooks do: finger i is the first known member at or after its start, id + 2^(i − 1). */
final class FingerTable {

    private FingerTable() {}

    /** Consecutive fingers with the same member share a row, because most of 160 fingers are the successor. */
    static Table of(Fingers known, IdSpace space) {
        List<Peer> ring = Stream.concat(Stream.of(known.self()), known.fingers().stream())
                .sorted(Comparator.comparing(Peer::id))
                .toList();
        List<BigInteger> starts = IntStream.range(0, space.bits())
                .mapToObj(k -> space.fingerStart(known.self().id(), k))
                .toList();
        List<Peer> owners =
                starts.stream().map(start -> space.owner(start, ring)).toList();
        Table.Builder table = Table.titled(
                "fingers",
                "Finger table of " + known.self(),
                Column.words("finger", "finger"),
                Column.words("start", "start"),
                Column.words("id", "member"),
                Column.words("address", "address"));
        for (Peer owner : ImmutableSet.copyOf(owners)) {
            int first = owners.indexOf(owner);
            int last = owners.lastIndexOf(owner);
            table.row(
                    (first + 1) + (last == first ? "" : " to " + (last + 1)),
                    Peer.text(starts.get(first)),
                    owner.toString(),
                    owner.equals(known.self()) ? "this node" : owner.address().name());
        }
        return table.build();
    }
}
