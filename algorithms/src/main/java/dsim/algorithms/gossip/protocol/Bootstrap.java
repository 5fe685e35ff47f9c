package dsim.algorithms.gossip.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Param;

/// The seeds through which a peer joins.
public record Bootstrap(
        @Param(value = "all seeds of the network, one IP:PORT per line", byDefault = "seed", file = true)
        ImmutableList<Address> seeds) {

    public Bootstrap {
        if (seeds.isEmpty()) {
            throw new IllegalArgumentException("no seeds: name their group, as in params: {seeds: seed}");
        }
        if (ImmutableSet.copyOf(seeds).size() < seeds.size()) {
            throw new IllegalArgumentException("duplicate seed: " + seeds);
        }
    }

    /// The number of seeds that a peer registers with: ⌊S/2⌋ + 1, so that any two peers have a seed in common.
    public int quorum() {
        return seeds.size() / 2 + 1;
    }
}
