package dsim.check;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import java.util.Optional;
import java.util.stream.Collectors;

/// The cases that a check has examined. They are the evidence of a check that passes.
///
/// @param count how many cases could have made the check fail
/// @param noun the name of one case, such as `node`, `sample` or `operation`
/// @param leftOut the running nodes that the check is about, but knows nothing of
/// @param doubt why the cases allow no verdict, if dsim knows a more precise reason than a lack of cases
public record Judged(long count, String noun, ImmutableList<Address> leftOut, Doubt doubt) {

    private static final int NAMES_MAX = 3;

    /// The reasons for a vacuous verdict that decide how its run counts among many.
    ///
    /// Internal: may change in any release.
    public enum Doubt {
        NONE,
        /// The nodes have missed a deadline that random faults had moved into a planned fault, but have recovered
        /// later.
        LATE_RECOVERY,
        /// The nodes have missed a moved deadline, and have never recovered.
        NO_RECOVERY,
        /// The nodes have missed a moved deadline, and a planned cut still separates them at the end.
        SEPARATED,
        /// The verdict depends on which node an id belongs to.
        AMBIGUOUS_ID
    }

    /// Some cases without a particular doubt.
    public Judged(long count, String noun, ImmutableList<Address> leftOut) {
        this(count, noun, leftOut, Doubt.NONE);
    }

    /// Some cases, with no node left out.
    public Judged(long count, String noun) {
        this(count, noun, ImmutableList.of());
    }

    /// Whether this is too little for a pass: nothing was examined, or a node was left out.
    public boolean isVacuous() {
        return count == 0 || !leftOut.isEmpty();
    }

    /// Whether a condition may hold, but cannot tell. A check that this state may have met must not fail.
    static boolean isInDoubt(Condition condition) {
        return condition.isVacuous() && condition.judged().map(Judged::doubt).orElse(Doubt.NONE) != Doubt.NONE;
    }

    /// Adds the nodes that were left out to an explanation.
    String qualify(String explanation) {
        if (leftOut.isEmpty()) {
            return explanation;
        }
        int more = leftOut.size() - NAMES_MAX;
        return "nothing is known of "
                + leftOut.stream().limit(NAMES_MAX).map(Address::host).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more running nodes" : "") + "; apart from that, " + explanation;
    }

    /// Says what to do about the nodes that were left out, if there are any.
    Optional<String> advice() {
        return leftOut.isEmpty()
                ? Optional.empty()
                : Optional.of("Make sure that " + leftOut.getFirst().host() + " can take part and report in time");
    }
}
