package dsim.algorithms.bitcoin.validation;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Transaction;
import java.time.Instant;

/// The consensus rules that [Validation] never checks.
public final class UncheckedRules {

    private static final long LOCK_DISABLED = 1L << 31;

    /// A report does not depend on the clock. Up to this time, a block is not in the future for anybody.
    private static final Instant PAST = Instant.parse("2026-12-25T00:00:00Z");

    private UncheckedRules() {}

    /// The names of those that a block could violate.
    public static ImmutableList<String> of(Block block, ChainContext context) {
        ImmutableList.Builder<String> rules = ImmutableList.builder();
        boolean mayLock = context.height().isEmpty()
                || context.isFrom(context.network().rules().csv());
        if (mayLock && block.transactions().stream().skip(1).anyMatch(UncheckedRules::hasRelativeLock)) {
            rules.add("relative lock times (BIP 68)");
        }
        if (context.network() == BitcoinNetwork.SIGNET) {
            rules.add("the signature of a signet block (BIP 325)");
        }
        if (block.header().time() > PAST.getEpochSecond()) {
            rules.add("whether its time is in the future");
        }
        return rules.build();
    }

    private static boolean hasRelativeLock(Transaction transaction) {
        return Integer.toUnsignedLong(transaction.version()) >= 2
                && transaction.inputs().stream().anyMatch(input -> (input.sequence() & LOCK_DISABLED) == 0);
    }
}
