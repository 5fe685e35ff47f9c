package dsim.algorithms.bitcoin.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Signatures of each kind and type, made by an independent program for the first input of one transaction: see
/// SOURCES.md.
class SignaturesTest {

    private static final ImmutableSet<ScriptRule> RULES = ImmutableSet.copyOf(ScriptRule.values());

    /// What is changed after signing.
    private enum Change {
        NOTHING,
        LOCK_TIME,
        SAME_OUTPUT,
        OTHER_OUTPUT,
        OTHER_INPUT,
        SPENT_VALUE
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "/bitcoin/signatures.csv", numLinesToSkip = 1)
    void coverWhatTheirTypeNames(String kind, String type, String spent, String script, String witness) {
        TxIn input = input(script, witness);

        for (Change change : Change.values()) {
            boolean isCovered = switch (change) {
                case NOTHING -> false;
                case LOCK_TIME -> true;
                case SAME_OUTPUT -> !type.startsWith("NONE");
                case OTHER_OUTPUT -> type.startsWith("ALL") || type.equals("DEFAULT");
                case OTHER_INPUT -> !type.endsWith("ANYONECANPAY");
                case SPENT_VALUE -> !witness.isEmpty();
            };
            TxOut coin = new TxOut(change == Change.SPENT_VALUE ? 1 : 1000, Script.ofHex(spent));
            Spending spending = new Spending(
                    transaction(input, change), ImmutableList.of(coin, new TxOut(1000, Script.ofHex("51"))), RULES);
            assertEquals(isCovered, spending.faultOf(0, coin).isPresent(), kind + ", changed: " + change);
        }
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "/bitcoin/signatures.csv", numLinesToSkip = 1)
    void needAllSpentOutputsOnlyInTaproot(String kind, String type, String spent, String script, String witness) {
        Spending spending =
                new Spending(transaction(input(script, witness), Change.NOTHING), ImmutableList.of(), RULES);

        assertEquals(
                !kind.startsWith("P2TR") || type.endsWith("ANYONECANPAY"),
                spending.canCheck(0, new TxOut(1000, Script.ofHex(spent))));
    }

    @Test
    void areNotCheckedInScriptPathsOfTaproot() {
        TxOut coin = new TxOut(1000, Script.ofHex("5120" + "11".repeat(32)));
        Transaction scriptPath = transaction(input("", "51 c0"), Change.NOTHING);

        assertFalse(new Spending(scriptPath, ImmutableList.of(coin, coin), RULES).canCheck(0, coin));
    }

    private static TxIn input(String script, String witness) {
        ImmutableList<ByteString> items = Splitter.on(' ')
                .omitEmptyStrings()
                .splitToStream(witness)
                .map(ByteString::ofHex)
                .collect(ImmutableList.toImmutableList());
        return new TxIn(new OutPoint(Hash256.of("11".repeat(32)), 0), Script.ofHex(script), TxIn.FINAL, items);
    }

    private static Transaction transaction(TxIn signed, Change change) {
        OutPoint other = new OutPoint(Hash256.of("22".repeat(32)), change == Change.OTHER_INPUT ? 2 : 1);
        return new Transaction(
                2,
                ImmutableList.of(signed, new TxIn(other, Script.EMPTY, TxIn.FINAL, ImmutableList.of())),
                ImmutableList.of(
                        new TxOut(change == Change.SAME_OUTPUT ? 1 : 700, Script.ofHex("52")),
                        new TxOut(change == Change.OTHER_OUTPUT ? 1 : 800, Script.ofHex("53"))),
                change == Change.LOCK_TIME ? 1 : 0);
    }
}
