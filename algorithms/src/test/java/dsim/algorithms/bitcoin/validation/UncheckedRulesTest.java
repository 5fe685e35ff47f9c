package dsim.algorithms.bitcoin.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.codec.MalformedMessageException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncheckedRulesTest {
    /// BIP 68: from version 2 and height 419,328 on, unless bit 31 of the sequence is set.
    @ParameterizedTest
    @CsvSource({"2, 10, 419328, true", "1, 10, 419328, false", "2, 0x8000000a, 419328, false", "2, 10, 419327, false"})
    void nameRelativeLocksWhereABlockHasThem(int version, long sequence, int height, boolean isNamed)
            throws MalformedMessageException {
        Block real = RealBlocks.regtest(151);
        TxIn input = real.transactions().get(1).inputs().getFirst();
        Transaction locked = new Transaction(
                version,
                ImmutableList.of(new TxIn(input.spends(), input.script(), sequence, input.witness())),
                ImmutableList.of(),
                0);
        Block block =
                new Block(real.header(), ImmutableList.of(real.transactions().get(0), locked));
        ChainContext context = new ChainContext(
                BitcoinNetwork.MAIN,
                OptionalInt.of(height),
                Optional.empty(),
                OptionalLong.empty(),
                _ -> Optional.empty());

        assertEquals(isNamed ? List.of("relative lock times (BIP 68)") : List.of(), UncheckedRules.of(block, context));
    }
}
