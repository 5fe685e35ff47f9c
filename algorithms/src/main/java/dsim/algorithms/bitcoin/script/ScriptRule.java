package dsim.algorithms.bitcoin.script;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.RuleHeights;
import java.util.EnumSet;
import java.util.OptionalInt;

/// Script rules that were introduced after the first version.
public enum ScriptRule {

    /// Scripts that are paid by their hash are executed (BIP 16).
    SCRIPT_HASH,

    /// Signatures are strict DER (BIP 66).
    STRICT_DER,

    /// OP_CHECKLOCKTIMEVERIFY (BIP 65).
    CHECK_LOCK_TIME,

    /// OP_CHECKSEQUENCEVERIFY (BIP 112).
    CHECK_SEQUENCE,

    /// Witness programs (BIP 141, 143).
    WITNESS,

    /// The extra argument of OP_CHECKMULTISIG is empty (BIP 147).
    NULL_DUMMY,

    /// Taproot outputs (BIP 341).
    TAPROOT;

    /// The only block of the main network that violates the rules of taproot, which were introduced later.
    private static final int BEFORE_TAPROOT = 692_261;

    /// BIP 16 is active since 2012-04-01.
    private static final long SCRIPT_HASH_FROM = 1_333_238_400;

    /// The rules that are active in a block.
    ///
    /// @param height of the block; if unknown, only rules that depend on the time are included
    /// @param time of the block, in seconds since 1970
    public static ImmutableSet<ScriptRule> inForce(BitcoinNetwork network, OptionalInt height, long time) {
        EnumSet<ScriptRule> rules = EnumSet.noneOf(ScriptRule.class);
        RuleHeights from = network.rules();
        int at = height.orElse(-1);
        addIf(time >= SCRIPT_HASH_FROM, SCRIPT_HASH, rules);
        addIf(at >= from.bip66(), STRICT_DER, rules);
        addIf(at >= from.bip65(), CHECK_LOCK_TIME, rules);
        addIf(at >= from.csv(), CHECK_SEQUENCE, rules);
        addIf(at >= from.segwit(), WITNESS, rules);
        addIf(at >= from.segwit(), NULL_DUMMY, rules);
        addIf(at >= from.segwit() && !(network == BitcoinNetwork.MAIN && at == BEFORE_TAPROOT), TAPROOT, rules);
        return Sets.immutableEnumSet(rules);
    }

    private static void addIf(boolean isInForce, ScriptRule rule, EnumSet<ScriptRule> rules) {
        if (isInForce) {
            rules.add(rule);
        }
    }
}
