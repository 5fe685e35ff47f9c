package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Where the members of a ring are.
public record Placement(
        @Param(value = "identifiers: hashes of addresses, or drawn from the seed", byDefault = "address", shared = true)
        Identifiers identifiers,

        @Param(value = "given identifiers, in the order of the nodes", absent = "none", min = "0", shared = true)
        Optional<ImmutableList<Long>> ids) {

    public enum Identifiers {
        ADDRESS,
        RANDOM
    }

    /// The note of a sweep, unless each seed has its own ring.
    public Optional<String> sameForAllSeeds() {
        return identifiers == Identifiers.RANDOM
                ? Optional.empty()
                : Optional.of("All seeds begin with the same Chord ring, so means and intervals describe this one ring."
                        + " The parameter 'identifiers: random' draws a ring for each seed.");
    }

    private boolean isByAddress() {
        return identifiers == Identifiers.ADDRESS && ids.isEmpty();
    }

    /// Why so many members cannot be placed, if each node runs `virtual` members.
    Optional<String> problem(WireFormat format, int members, int virtual) {
        int bits = format.space().bits();
        ImmutableList<Long> given = ids.orElse(ImmutableList.of());
        if (isByAddress()) {
            return Optional.empty();
        } else if (format.isOfCourse()) {
            return Optional.of("in this dialect, identifiers follow from addresses: remove 'ids' and 'identifiers'");
        } else if (ids.isPresent() && identifiers == Identifiers.RANDOM) {
            return Optional.of("'ids' cannot be combined with 'identifiers: random'");
        } else if (ImmutableSet.copyOf(given).size() < given.size()) {
            return Optional.of("'ids' repeats an identifier, but each member needs a different one");
        } else if (ids.isPresent() && given.size() != members) {
            boolean fillsNodes = !given.isEmpty() && given.size() % virtual == 0;
            return Optional.of("'ids' needs one identifier for each of the " + members + " members, but lists "
                    + given.size()
                    + (fillsNodes ? ". To change the size of the ring, give --nodes " + given.size() / virtual : ""));
        } else if (BigInteger.valueOf(members - 1L).bitLength() > bits) {
            return Optional.of(members + " members need more than " + bits + " bits");
        }
        return given.stream()
                .filter(id -> BigInteger.valueOf(id).bitLength() > bits)
                .findFirst()
                .map(id -> "the identifier " + id + " needs more than " + bits + " bits");
    }

    /// The members that each node begins with, all with different identifiers; empty if they follow from addresses.
    ///
    /// @param drawnFor gives the address that selects a node's random numbers
    ImmutableListMultimap<Address, Peer> members(
            List<Address> nodes, int virtual, IdSpace space, Seed seed, UnaryOperator<Address> drawnFor) {
        if (isByAddress()) {
            return ImmutableListMultimap.of();
        }
        ImmutableListMultimap.Builder<Address, Peer> members = ImmutableListMultimap.builder();
        Set<BigInteger> taken = new HashSet<>();
        for (Address node : nodes) {
            Rng rng = new Rng(
                    StreamKey.of(seed, "identifiers").with(drawnFor.apply(node).key()));
            for (int k = 0; k < virtual; k++) {
                BigInteger id = ids.map(given -> BigInteger.valueOf(given.get(taken.size())))
                        .orElseGet(() -> drawFree(space, rng, taken));
                taken.add(id);
                members.put(node, new Peer(id, node));
            }
        }
        return members.build();
    }

    private static BigInteger drawFree(IdSpace space, Rng rng, Set<BigInteger> taken) {
        BigInteger id;
        do {
            id = space.hash(Long.toString(rng.nextLong()));
        } while (taken.contains(id));
        return id;
    }

    /// Among given identifiers, a key that is a number is its own identifier.
    Optional<BigInteger> idOf(String key) {
        return ids.isPresent() && key.matches("[0-9]{1,50}") ? Optional.of(new BigInteger(key)) : Optional.empty();
    }
}
