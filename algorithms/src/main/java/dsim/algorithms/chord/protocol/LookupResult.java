package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import java.util.Optional;

/// The result of a lookup.
///
/// @param owners the owner and its successors; empty: the lookup failed
/// @param path the other members that were asked and answered, without the owner
/// @param timeouts how many of all members that were asked did not answer
record LookupResult(ImmutableList<Peer> owners, ImmutableList<Peer> path, int timeouts) {

    /// A member was asked and did not answer.
    public static final LookupResult FAILED = new LookupResult(ImmutableList.of(), ImmutableList.of(), 1);

    Optional<Peer> owner() {
        return owners.stream().findFirst();
    }
}
