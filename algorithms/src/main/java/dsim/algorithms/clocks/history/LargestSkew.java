package dsim.algorithms.clocks.history;

import dsim.actor.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// The largest difference that two clocks have had in a run. A clock that others follow always counts, and any other
/// clock counts from its first correction. A clock that is never corrected counts with its whole error.
///
/// So while a clock waits for its first correction, it is not known whether its readings count. All readings are kept
/// until no clock waits.
final class LargestSkew {

    /// A reading of a clock, or its crash.
    ///
    /// @param offsetNanos empty for a crash
    /// @param isCorrected whether the clock had been corrected by then
    private record Change(Address clock, OptionalLong offsetNanos, boolean isCorrected) {}

    private final Set<String> corrected = new HashSet<>();
    private final Set<String> references = new HashSet<>();
    private final Set<String> waiting = new HashSet<>();

    /// The clocks that count, before the changes that are kept.
    private final Spread settled = new Spread();

    private final List<Change> kept = new ArrayList<>();

    /// The clocks that count after these changes, if no further clock gets its first correction. Empty until needed.
    private Optional<Spread> provisional = Optional.empty();

    void onReading(Address clock, long offsetNanos) {
        if (!corrected.contains(clock.host()) && !references.contains(clock.host())) {
            waiting.add(clock.host());
        }
        add(new Change(clock, OptionalLong.of(offsetNanos), corrected.contains(clock.host())));
    }

    void onCrash(Address clock) {
        add(new Change(clock, OptionalLong.empty(), false));
    }

    void onCorrection(Address clock) {
        if (corrected.add(clock.host())) {
            waiting.remove(clock.host());
            provisional = Optional.empty();
        }
    }

    /// Notes that another clock follows this one.
    void onReference(Address clock) {
        references.add(clock.host());
        waiting.remove(clock.host());
    }

    private void add(Change change) {
        kept.add(change);
        if (waiting.isEmpty()) {
            kept.forEach(each -> apply(each, settled));
            kept.clear();
            provisional = Optional.empty();
        } else {
            provisional.ifPresent(spread -> apply(change, spread));
        }
    }

    private void apply(Change change, Spread spread) {
        boolean counts =
                change.isCorrected() || !corrected.contains(change.clock().host());
        if (counts && change.offsetNanos().isPresent()) {
            spread.put(change.clock(), change.offsetNanos().getAsLong());
        } else {
            spread.remove(change.clock());
        }
    }

    /// The skew if the run ends now.
    long nanos() {
        if (kept.isEmpty()) {
            return settled.largestNanos();
        } else if (provisional.isEmpty()) {
            Spread spread = settled.copy();
            kept.forEach(change -> apply(change, spread));
            provisional = Optional.of(spread);
        }
        return provisional.orElseThrow().largestNanos();
    }
}
