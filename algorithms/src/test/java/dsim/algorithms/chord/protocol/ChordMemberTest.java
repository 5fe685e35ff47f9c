package dsim.algorithms.chord.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Range;
import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordConfig.Lookups;
import dsim.algorithms.chord.protocol.ChordConfig.Rules;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.codec.Transport;
import dsim.testkit.RecordingContext;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rings that the papers draw, and lookups in complete rings of which the exact path lengths are known. */
class ChordMemberTest {

    private static Peer peer(int id) {
        return new Peer(BigInteger.valueOf(id), Address.of("n" + id, 1));
    }

    private static ChordConfig config(int bits) {
        Duration second = Duration.ofSeconds(1);
        return new ChordConfig(
                1,
                1,
                1,
                Optional.empty(),
                Beginning.COMPLETE,
                Lookups.ITERATIVE,
                Rules.CORRECTED,
                Range.just(second),
                second,
                Optional.empty(),
                Optional.empty(),
                second,
                new WireFormat(Dialect.DSIM, OptionalInt.of(bits), Optional.empty(), Transport.Kind.DATAGRAM),
                new Placement(Placement.Identifiers.ADDRESS, Optional.empty()),
                ChordConfig.Refresh.IN_TURN,
                ChordConfig.Bug.NONE,
                true,
                1,
                true,
                true,
                /* drawsByName= */ true,
                Optional.empty(),
                Optional.empty());
    }

    private static List<ChordMember> ring(int bits, int... ids) {
        ImmutableList<Peer> ring =
                IntStream.of(ids).mapToObj(ChordMemberTest::peer).collect(ImmutableList.toImmutableList());
        List<ChordMember> members = new ArrayList<>();
        for (Peer self : ring) {
            RecordingContext<ChordMessage, Timer> context = new RecordingContext<>(self.address());
            ChordMember member = new ChordMember(
                    self,
                    new IdSpace(bits),
                    config(bits),
                    context,
                    Calls.ofClient(context, Duration.ofSeconds(1), false));
            member.createWithin(ring);
            members.add(member);
        }
        return members;
    }

    private static List<Integer> fingers(int bits, int id, int... ids) {
        List<Peer> ring = IntStream.of(ids).mapToObj(ChordMemberTest::peer).toList();
        IdSpace space = new IdSpace(bits);
        return IntStream.range(0, bits)
                .mapToObj(k -> space.owner(space.fingerStart(BigInteger.valueOf(id), k), ring)
                        .id()
                        .intValue())
                .toList();
    }

    /** The members that a lookup visits, the owner last. */
    private static List<Integer> route(List<ChordMember> ring, int from, int id) {
        List<Integer> route = new ArrayList<>();
        ChordMember member = ring.stream()
                .filter(each -> each.self.id().intValue() == from)
                .findFirst()
                .orElseThrow();
        while (true) {
            route.add(member.self.id().intValue());
            ChordMessage.Body.Found found = member.closest(BigInteger.valueOf(id));
            if (!found.owners().isEmpty()) {
                int owner = found.owners().get(0).id().intValue();
                if (owner != route.get(route.size() - 1)) {
                    route.add(owner);
                }
                return route;
            }
            Peer next = found.closer().get(0);
            member = ring.stream()
                    .filter(each -> each.self.equals(next))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Figures 3 and 4 of the paper in IEEE/ACM Trans. Networking. */
    @Test
    void hasTheFingersAndRoutesOfThePaper() {
        int[] ids = {1, 8, 14, 21, 32, 38, 42, 48, 51, 56};
        List<ChordMember> ring = ring(6, ids);

        assertEquals(List.of(14, 14, 14, 21, 32, 42), fingers(6, 8, ids));
        assertEquals(List.of(8, 42, 51, 56), route(ring, 8, 54));
        for (int[] key : new int[][] {{10, 14}, {24, 32}, {30, 32}, {38, 38}, {54, 56}}) {
            List<Integer> route = route(ring, 1, key[0]);
            assertEquals(key[1], route.get(route.size() - 1), "owner of " + key[0]);
        }
    }

    /** Figures 3 and 5 of the paper at SIGCOMM. */
    @Test
    void hasTheFingersOfTheSmallRing() {
        assertEquals(List.of(1, 3, 0), fingers(3, 0, 0, 1, 3));
        assertEquals(List.of(3, 3, 0), fingers(3, 1, 0, 1, 3));
        assertEquals(List.of(0, 0, 0), fingers(3, 3, 0, 1, 3));
        assertEquals(List.of(1, 3, 6), fingers(3, 0, 0, 1, 3, 6), "6 joins");
        assertEquals(List.of(3, 3, 6), fingers(3, 1, 0, 1, 3, 6));
        assertEquals(List.of(6, 6, 0), fingers(3, 3, 0, 1, 3, 6));
        assertEquals(List.of(0, 0, 3), fingers(3, 6, 0, 1, 3, 6));
    }

    /** In a completely filled ring b/2 − b/2^b members are asked on average; own keys are answered locally. */
    @Test
    void asksHalfOfTheBitsInAFullRing() {
        for (int bits = 3; bits <= 8; bits++) {
            int size = 1 << bits;
            List<ChordMember> ring = ring(bits, IntStream.range(0, size).toArray());
            int asked = 0;
            for (int id = 0; id < size; id++) {
                asked += Math.max(0, route(ring, 0, id).size() - 2);
            }

            assertEquals(bits / 2.0 - (double) bits / size, (double) asked / size, 1e-12, bits + " bits");
        }
    }

    /** The figure of the papers: ½ · log2 N members are asked on average, the owner not counted. */
    @Tag("proof")
    @Test
    void asksHalfOfTheLogarithmInARandomRing() {
        int bits = 30;
        IdSpace space = new IdSpace(bits);
        for (int size = 256; size <= 4096; size *= 4) {
            int[] ids = IntStream.range(0, size)
                    .map(i -> space.hash("n" + i).intValue())
                    .sorted()
                    .toArray();
            List<ChordMember> ring = ring(bits, ids);
            int lookups = 400;
            int asked = 0;
            for (int i = 0; i < lookups; i++) {
                int key = space.hash("key " + i).intValue();
                asked += Math.max(0, route(ring, ids[i * 7 % size], key).size() - 2);
            }

            double half = Math.log(size) / Math.log(2) / 2;
            assertEquals(half, (double) asked / lookups, 0.3, size + " members");
        }
    }
}
