package dsim.algorithms.bitcoin.protocol.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.ActorFactory;
import dsim.algorithms.bitcoin.BitcoinWorld;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Outcome;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerReacted;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Submitting;
import dsim.algorithms.bitcoin.protocol.peer.NodeProfile;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.bitcoin.tamper.Miner;
import dsim.algorithms.bitcoin.tamper.Step;
import dsim.algorithms.bitcoin.tamper.Variant;
import dsim.random.Seed;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the families do about blocks that they are shown. The oracle is what real nodes were seen to do (see Misbehavior). */
class SubmitBlockTest {

    private static final int HEIGHT = 151;
    private static final ImmutableList<Step> TAMPERED =
            ImmutableList.of(Step.HEADER_UNTOUCHED, Step.MERKLE_FIXED, Step.WITNESS_FIXED, Step.MINED);

    /** With this one the merkle-fixed block of the chain misses the target, which every other one does. */
    private static Script missing(ServedBlocks chain, int transaction) {
        for (int i = 0; ; i++) {
            Script script = Script.ofHex("76a914" + String.format(Locale.ROOT, "%040x", i) + "88ac");
            ImmutableList<Variant> offers = forgery(chain, transaction, script, ImmutableList.of(Step.MERKLE_FIXED))
                    .apply(RealBlocks.chain(chain).get(HEIGHT));
            if (!offers.get(0).block().header().hasProofOfWork()) {
                return script;
            }
        }
    }

    private static Function<Block, ImmutableList<Variant>> forgery(
            ServedBlocks chain, int transaction, Script script, ImmutableList<Step> shown) {
        return block -> new Submission(
                        Optional.of(shown), Optional.empty(), OptionalInt.of(transaction), 0, script.toString())
                .offers(chain.network(), block);
    }

    /** A client that fetches a block from one node and submits others to another one. */
    private static ActorFactory<BitcoinMessage, BitcoinClient.Timer> client(
            BitcoinNetwork network,
            String from,
            int height,
            String to,
            Function<Block, ImmutableList<Variant>> offers) {
        ClientConfig fetch = BitcoinWorld.fetch(network, ImmutableList.of(BitcoinWorld.at(from)), height);
        return BitcoinClient.factory(
                new ClientConfig(
                        network,
                        fetch.peers(),
                        height,
                        Optional.empty(),
                        fetch.answerWithin(),
                        fetch.headersWithin(),
                        fetch.blockWithin(),
                        fetch.verdictWithin(),
                        fetch.earlierBlocks(),
                        false,
                        false,
                        new Submission(
                                Optional.empty(), Optional.of(BitcoinWorld.at(to)), OptionalInt.empty(), 0, "51")),
                offers);
    }

    private static ImmutableList<PeerReacted> judged(
            NodeProfile family,
            ServedBlocks chain,
            int height,
            int peerHeight,
            Function<Block, ImmutableList<Variant>> forgery) {
        BitcoinWorld world = new BitcoinWorld(chain.network(), Seed.of(1))
                .peer("archive", BitcoinWorld.node(NodeProfile.CORE, chain, chain.heightMax()))
                .peer("p", BitcoinWorld.node(family, chain, peerHeight))
                .node("c", client(chain.network(), "archive", height, "p", forgery))
                .run(Duration.ofMinutes(2));
        assertTrue(world.facts("c", ClientObservation.SubmissionFailed.class).isEmpty());
        return world.facts("c", PeerReacted.class);
    }

    /** The reported result, with the code of a reject, and {@code +} if the peer disconnected. */
    private static String word(PeerReacted judged) {
        return judged.outcome()
                + judged.reject()
                        .map(reject -> String.format(Locale.ROOT, " %02x", reject.code()))
                        .orElse("")
                + (judged.reject().isPresent() && judged.disconnectedAfter().isPresent() ? "+" : "");
    }

    static Stream<Arguments> oldBlocks() {
        return Stream.of(
                Arguments.of(NodeProfile.CORE, "DISCONNECTED, DISCONNECTED, SILENCE"),
                Arguments.of(NodeProfile.KNOTS, "DISCONNECTED, SILENCE, KEPT"),
                Arguments.of(NodeProfile.BTCD, "REJECTED 12, REJECTED 10, ACCEPTED"),
                Arguments.of(NodeProfile.BCOIN, "NOT_WANTED, REJECTED 10, KEPT"));
    }

    @ParameterizedTest
    @MethodSource("oldBlocks")
    void observesTheReactionToAnOldBlock(NodeProfile family, String expected) {
        ServedBlocks chain = ServedBlocks.REGTEST_PRESEGWIT;

        ImmutableList<PeerReacted> judged =
                judged(family, chain, HEIGHT, 351, forgery(chain, 1, missing(chain, 1), TAMPERED));

        assertEquals(
                expected,
                String.join(", ", judged.stream().map(SubmitBlockTest::word).toList()));
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    void observesThatATamperedSignedTransactionIsRejected(NodeProfile family) {
        ServedBlocks chain = ServedBlocks.REGTEST_PRESEGWIT;
        Script script = missing(chain, 1);

        ImmutableList<PeerReacted> mined =
                judged(family, chain, HEIGHT, 150, forgery(chain, 1, script, ImmutableList.of(Step.MINED)));

        assertEquals(
                switch (family) {
                    case CORE -> "DISCONNECTED";
                    case KNOTS -> "SILENCE";
                    case BTCD -> "REJECTED 10";
                    case BCOIN -> "REJECTED 10+";
                },
                word(mined.get(0)));
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    void observesThatARedirectedCoinbaseIsAcceptedAfterMining(NodeProfile family) {
        ServedBlocks chain = ServedBlocks.REGTEST;
        Function<Block, ImmutableList<Variant>> forgery =
                forgery(chain, 0, missing(chain, 0), ImmutableList.of(Step.MINED));

        ImmutableList<PeerReacted> judged = judged(family, chain, HEIGHT, 150, forgery);

        assertEquals(Outcome.ACCEPTED, judged.get(0).outcome());
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    void observesThatTheOriginalIsAccepted(NodeProfile family) {
        ServedBlocks chain = ServedBlocks.REGTEST;
        Function<Block, ImmutableList<Variant>> forgery =
                forgery(chain, 0, Script.ofHex("51"), ImmutableList.of(Step.ORIGINAL));

        ImmutableList<PeerReacted> judged = judged(family, chain, HEIGHT, 150, forgery);

        assertEquals(Outcome.ACCEPTED, judged.get(0).outcome());
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    void observesThatAnExcessCoinbaseIsRejected(NodeProfile family) {
        ServedBlocks chain = ServedBlocks.REGTEST_PRESEGWIT;

        ImmutableList<PeerReacted> judged =
                judged(family, chain, HEIGHT, 150, block -> ImmutableList.of(greedy(block)));

        assertEquals(
                switch (family) {
                    case CORE -> "DISCONNECTED";
                    case KNOTS -> "SILENCE";
                    case BTCD -> "REJECTED 10";
                    case BCOIN -> "REJECTED 10+";
                },
                word(judged.get(0)));
    }

    private static Variant greedy(Block block) {
        return mined(block.withTransaction(
                0,
                coinbase -> coinbase.withOutputs(ImmutableList.<TxOut>builder()
                        .add(new TxOut(
                                coinbase.outputs().get(0).value() + 1_000_000_000,
                                coinbase.outputs().get(0).script()))
                        .addAll(coinbase.outputs().subList(1, coinbase.outputs().size()))
                        .build())));
    }

    private static Variant mined(Block block) {
        Block fixed = block.withHeader(
                block.header().withMerkleRoot(block.merkleTree().root()));
        return new Variant(
                Step.MINED,
                fixed.withHeader(
                        Miner.mine(fixed.header(), 1000, tries -> true).header().orElseThrow()));
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    void observesTheReactionToABlockWithoutPredecessor(NodeProfile family) {
        ServedBlocks chain = ServedBlocks.REGTEST_PRESEGWIT;
        Hash256 nowhere = Hash256.of("11".repeat(32));

        BitcoinWorld world = new BitcoinWorld(chain.network(), Seed.of(1))
                .peer("p", BitcoinWorld.node(family, chain, 351))
                .node(
                        "c",
                        client(
                                chain.network(),
                                "p",
                                351,
                                "p",
                                block -> ImmutableList.of(mined(RealBlocks.after(nowhere, block)))))
                .run(Duration.ofMinutes(2));

        boolean asksForMore = family == NodeProfile.BTCD || family == NodeProfile.BCOIN;
        assertEquals(asksForMore ? 1 : 0, world.sent("p", GetBlocks.class).size());
        assertEquals(
                family == NodeProfile.CORE ? Outcome.DISCONNECTED : Outcome.SILENCE,
                world.facts("c", PeerReacted.class).get(0).outcome());
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    @Tag("bitcoin-data")
    void observesThatProofOfWorkIsMissingOnTheMainNetwork(NodeProfile family) {
        ServedBlocks chain = ServedBlocks.MAIN;
        Function<Block, ImmutableList<Variant>> forgery = forgery(chain, 1, Script.ofHex("51"), TAMPERED);

        ImmutableList<PeerReacted> judged = judged(family, chain, 170, 300, forgery);

        assertEquals(
                switch (family) {
                    case CORE -> "DISCONNECTED, DISCONNECTED";
                    case KNOTS -> "DISCONNECTED, SILENCE";
                    case BTCD -> "NOT_WANTED, REJECTED 10";
                    case BCOIN -> "NOT_WANTED, REJECTED 10";
                },
                String.join(", ", judged.stream().map(SubmitBlockTest::word).toList()));
    }

    @Test
    void reportsABanAfterAnInvalidBlock() {
        ServedBlocks chain = ServedBlocks.REGTEST_PRESEGWIT;
        Function<Block, ImmutableList<Variant>> forgery =
                forgery(chain, 1, missing(chain, 1), ImmutableList.of(Step.HEADER_UNTOUCHED, Step.MINED));
        BitcoinWorld world = new BitcoinWorld(BitcoinNetwork.REGTEST, Seed.of(1))
                .peer("archive", BitcoinWorld.node(NodeProfile.CORE, chain, 351))
                .peer("p", BitcoinWorld.node(NodeProfile.BCOIN, chain, 150))
                .node("c", client(chain.network(), "archive", HEIGHT, "p", forgery))
                .run(Duration.ofMinutes(2));

        assertEquals("REJECTED 10+", word(world.facts("c", PeerReacted.class).get(0)));
        assertEquals(
                1, world.facts("c", ClientObservation.SubmissionFailed.class).size());
        assertEquals(2, world.facts("c", Submitting.class).size() + 1);
    }

    @Test
    void reportsAnUnknownOutput() {
        ServedBlocks chain = ServedBlocks.REGTEST;
        BitcoinWorld world = new BitcoinWorld(BitcoinNetwork.REGTEST, Seed.of(1))
                .peer("p", BitcoinWorld.node(NodeProfile.CORE, chain, 351))
                .node("c", client(chain.network(), "p", HEIGHT, "p", forgery(chain, 99, Script.ofHex("51"), TAMPERED)))
                .run(Duration.ofMinutes(1));

        assertEquals(
                "there is no transaction 99: the block has 0 to 5",
                world.facts("c", ClientObservation.TamperingFailed.class).get(0).sentence());
        assertEquals(1, world.facts("c", ClientObservation.Done.class).size());
    }
}
