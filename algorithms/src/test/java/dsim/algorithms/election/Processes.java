package dsim.algorithms.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.Electorates;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.Member;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.codec.Transport;
import dsim.random.Seed;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/** The processes of the tests: p1, p2 and so on, of which the last wins in either order. */
public final class Processes {

    /** Nodes elect at start, the largest id wins, and messages are datagrams. */
    public static final ElectionOptions USUAL =
            new ElectionOptions(true, IdOrder.LARGEST, Transport.Kind.DATAGRAM, false, Optional.empty());

    private Processes() {}

    /** The k-th process, from 1. */
    public static Address p(int k) {
        return Address.of("p" + k, 1).withIndex(k - 1);
    }

    /** The first n processes. */
    public static ImmutableList<Address> upTo(int n) {
        return IntStream.rangeClosed(1, n).mapToObj(Processes::p).collect(ImmutableList.toImmutableList());
    }

    /** The first n processes, with the ids 1 to n. */
    public static Electorate electorate(int n) {
        return electorate(IdOrder.LARGEST, n);
    }

    /** The first n processes: with the ids 1 to n, or n to 1 where the smallest wins. */
    public static Electorate electorate(IdOrder order, int n) {
        return Electorates.of(
                order,
                IntStream.rangeClosed(1, n)
                        .mapToObj(k -> new Member(ProcessId.of(order == IdOrder.LARGEST ? k : n + 1 - k), p(k)))
                        .collect(ImmutableList.toImmutableList()));
    }

    /** A ring of processes with these ids, in this order. */
    public static Electorate ring(Iterable<Integer> ids) {
        ImmutableList.Builder<Member> members = ImmutableList.builder();
        int k = 1;
        for (int id : ids) {
            members.add(new Member(ProcessId.of(id), p(k++)));
        }
        return Electorates.of(IdOrder.LARGEST, members.build());
    }

    /** The processes 1 to n, each of which starts this many seconds after the beginning. */
    public static Electorate startingAfter(int... seconds) {
        ElectionOptions options = new ElectionOptions(
                true, IdOrder.LARGEST, Transport.Kind.DATAGRAM, false, Optional.of(Duration.ofSeconds(1)));
        return Electorate.of(
                options,
                new GroupContext<>(
                        "p",
                        options,
                        ImmutableMap.of("p", upTo(seconds.length)),
                        ImmutableMap.of(),
                        Seed.of(1),
                        IntStream.of(seconds).mapToObj(Duration::ofSeconds).toList()));
    }
}
