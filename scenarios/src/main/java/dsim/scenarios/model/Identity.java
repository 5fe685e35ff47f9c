package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Range;

/** Assigns identities to the nodes of a group: the integers of the algorithm's identity record, in its order. */
public sealed interface Identity {

    /** Numbers the nodes of all groups that run the algorithm, from 1. */
    record ByPosition() implements Identity {}

    /**
     * Distinct random identities.
     *
     * @param ranges the range of each number
     */
    record Drawn(ImmutableList<Range<Long>> ranges) implements Identity {}

    /**
     * Identities that the scenario lists one by one.
     *
     * @param nodes the distinct identities of the nodes, in order
     */
    record Listed(ImmutableList<ImmutableList<Long>> nodes) implements Identity {}
}
