package dsim.algorithms.election.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.Optional;

/// Electorates without a scenario.
public final class Electorates {

    private Electorates() {}

    /// An electorate whose members start together.
    ///
    /// @param members in the order of the ring, for algorithms that use one; not empty, with distinct ids and addresses
    /// @throws IllegalArgumentException otherwise
    public static Electorate of(IdOrder order, Iterable<Member> members) {
        ImmutableList<Member> all = ImmutableList.copyOf(members);
        if (all.isEmpty()) {
            throw new IllegalArgumentException("an electorate needs at least one member");
        }
        return new Electorate(order, all, ImmutableMap.of(), Optional.empty());
    }
}
