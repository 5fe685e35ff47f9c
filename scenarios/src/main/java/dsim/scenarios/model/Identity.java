package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Range;

/// Assigns identities to the nodes of a group: the integers of the algorithm's identity record, in its order.
public sealed interface Identity {

    /// The identities that the scenario states, by the place of the node in its group, from 0.
    default ImmutableMap<Integer, ImmutableList<Long>> given() {
        return ImmutableMap.of();
    }

    /// The ranges from which the other nodes draw; empty if no node draws.
    default ImmutableList<Range<Long>> ranges() {
        return ImmutableList.of();
    }

    /// Numbers the nodes of all groups that run the algorithm, from 1.
    record ByPosition() implements Identity {}

    /// Distinct random identities.
    ///
    /// @param ranges the range of each number
    record Drawn(ImmutableList<Range<Long>> ranges) implements Identity {}

    /// Random identities, except for some nodes.
    record PartlyDrawn(ImmutableList<Range<Long>> ranges, ImmutableMap<Integer, ImmutableList<Long>> given)
            implements Identity {}

    /// Identities that the scenario lists one by one.
    ///
    /// @param nodes the distinct identities of the nodes, in order
    record Listed(ImmutableList<ImmutableList<Long>> nodes) implements Identity {

        /// All identities by their places.
        @Override
        public ImmutableMap<Integer, ImmutableList<Long>> given() {
            ImmutableMap.Builder<Integer, ImmutableList<Long>> byPlace = ImmutableMap.builder();
            for (int place = 0; place < nodes.size(); place++) {
                byPlace.put(place, nodes.get(place));
            }
            return byPlace.buildOrThrow();
        }
    }
}
