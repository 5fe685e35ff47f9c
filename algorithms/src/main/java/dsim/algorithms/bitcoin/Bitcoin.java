package dsim.algorithms.bitcoin;

import static dsim.algorithm.MetricDefinition.Unit.COUNT;
import static dsim.algorithm.MetricDefinition.Unit.SECONDS;
import static dsim.fault.FaultKind.DUPLICATE;
import static dsim.fault.FaultKind.PAUSE;
import static dsim.fault.FaultKind.REORDER;
import static dsim.fault.FaultKind.SLOW;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.CheckDefinition.Trait;
import dsim.algorithm.LiveModeDefinition.Command;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.Tolerance;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.history.BlockSpread;
import dsim.algorithms.bitcoin.history.Fetches;
import dsim.algorithms.bitcoin.live.FetchReport;
import dsim.algorithms.bitcoin.live.FileReport;
import dsim.algorithms.bitcoin.live.ServeOptions;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.client.BitcoinClient;
import dsim.algorithms.bitcoin.protocol.client.ClientConfig;
import dsim.algorithms.bitcoin.protocol.peer.BitcoinPeer;
import dsim.algorithms.bitcoin.protocol.peer.PeerConfig;
import dsim.algorithms.bitcoin.report.BitcoinAppearances;
import dsim.algorithms.bitcoin.report.BitcoinNarration;
import dsim.algorithms.bitcoin.report.BlockOptions;
import dsim.algorithms.bitcoin.report.ChainAppearances;
import dsim.algorithms.bitcoin.report.ClientReport;
import dsim.algorithms.bitcoin.report.SpreadAnswer;
import dsim.algorithms.bitcoin.wire.BitcoinWire;
import dsim.check.Condition;
import dsim.check.Measurement;
import dsim.codec.Deadlines;
import dsim.codec.Transport;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// `run: bitcoin-client` and `run: bitcoin-peer`.
@AlgorithmProvider.Names({"bitcoin-client", "bitcoin-peer"})
public final class Bitcoin implements AlgorithmProvider {

    private static final ImmutableMap<BitcoinNetwork, Transport<BitcoinMessage>> TRANSPORTS =
            Maps.toMap(Arrays.asList(BitcoinNetwork.values()), BitcoinWire::new);

    private static final Aggregate<Fetches> FETCHES = new Aggregate<>(Fetches::new);
    private static final Aggregate<BlockSpread> SPREAD =
            new Aggregate<>(run -> new BlockSpread(run.groups(PeerConfig.class)));

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(client(), peer());
    }

    private static Algorithm<?, ?, ?> client() {
        return AlgorithmDefinition.named(
                        "bitcoin-client",
                        ClientConfig.class,
                        BitcoinMessage.class,
                        group -> BitcoinClient.factory(group.config()))
                .summary("fetches a block from Bitcoin full nodes and can submit tampered versions of it")
                // A client asks each peer once.
                .tolerates((config, _) -> Tolerance.of(PAUSE, SLOW, DUPLICATE, REORDER)
                        .withTimeout(Comparators.min(config.answerWithin(), config.headersWithin())))
                .example("nodes: {peer: {run: bitcoin-peer, params: {network: regtest}},"
                        + " c: {run: bitcoin-client, params: {network: regtest, height: 151}}}")
                .transport(config -> transport(config.network()))
                .deadlines(Bitcoin::deadlines)
                .client()
                .localResult(BitcoinLab::tally)
                .revision(2, "a list above its limit and a disconnect after getdata are given their true causes")
                .revision(3, "a fetch ends when the client first has its block", "fetch.duration")
                .revision(4, "a test block whose signatures were not checked is vacuous", "bitcoin-block")
                .check(
                        "block-fetched",
                        "every started client has fetched its block. The check is never vacuous",
                        _ -> new Fetches())
                .metric(FETCHES.metric(
                        "fetch.duration",
                        SECONDS,
                        "longest time from a client's start to its block",
                        Fetches::duration))
                .metric(FETCHES.metric(
                        "peers.failed", COUNT, "peers that did not deliver the block, by reason", Fetches::failures))
                .reportOfAggregates(
                        "bitcoin-block", run -> new ClientReport(run.groups(ClientConfig.class), run.of(FETCHES)))
                .narrator(BitcoinNarration.SENTENCES)
                .appearances(_ -> new ChainAppearances())
                .command(
                        Command.LIVE,
                        "bitcoin",
                        "fetches a Bitcoin block, tampers with it, and reports why nodes reject it",
                        mode -> mode.options(BlockOptions.class)
                                .scenario(BlockOptions::scenario)
                                .everyAddress("peers", ClientConfig::peers)
                                .file(
                                        "write-block",
                                        "tampered-block",
                                        "writes the tampered block in hexadecimal digits")
                                .observer(request -> new FetchReport(request.options(), request.config()))
                                .offline(FileReport::of))
                .build();
    }

    private static Algorithm<?, ?, ?> peer() {
        return AlgorithmDefinition.named(
                        "bitcoin-peer",
                        PeerConfig.class,
                        BitcoinMessage.class,
                        group -> BitcoinPeer.factory(group.config(), group.nodes()))
                .summary("Bitcoin full node with real blocks that emulates Core, Knots, btcd or bcoin")
                .example("nodes: {peer: {run: bitcoin-peer, count: 3, params: {network: regtest, links: 1}}}")
                .localResult(BitcoinLab::tally)
                .revision(2, "a list above the limit of the protocol ends the connection")
                .revision(3, "a node that has accepted no block has a tip too", "best-blocks", "tips-agree")
                .revision(4, "a tampered block without a proof of work must be rejected", "tampered-refused")
                .revision(5, "sendaddrv2 or wtxidrelay after verack ends the connection")
                .transport(config -> transport(config.network().network()))
                .check(
                        "tampered-refused",
                        "no best chain contains a tampered block, and nodes reject each tampered block that lacks its proof of work."
                                + " The check is vacuous if no tampered block reached a node",
                        (_, shared) -> tampering(shared.of(SPREAD), false),
                        Trait.INVARIANT)
                .check(
                        "tampered-taken",
                        "some best chain contains a tampered block. The check is never vacuous",
                        (_, shared) -> tampering(shared.of(SPREAD), true))
                .check(
                        "tips-agree",
                        "a block was accepted, and all best chains end with the same block."
                                + " The check is vacuous if fewer than two running nodes have links",
                        (_, shared) -> tipsAgree(shared.of(SPREAD)))
                .metric(spread("blocks.relayed", "blocks accepted as new tip from another node", BlockSpread::relayed))
                .metric(spread(
                        "hops", "longest path of a block, from the first node that accepted it", BlockSpread::hopsMax))
                .reportOfAggregates("bitcoin-spread", run -> new SpreadAnswer(run.of(SPREAD)))
                .metric(spread(
                        "tampered.spread",
                        "nodes that ever had a tampered block as tip",
                        run -> run.everTampered().size()))
                .metric(spread(
                        "tampered.left",
                        "nodes whose best chain contains a tampered block at the end",
                        run -> run.tampered().size()))
                .metric(SPREAD.metric(
                        "best-blocks",
                        COUNT,
                        "distinct tips of the running nodes with links at the end",
                        spread -> spread.nodes() == 0
                                ? Measurement.NONE
                                : Measurement.of(spread.nodes(), spread.tipCount())))
                .narrator(BitcoinNarration.SENTENCES)
                .appearances(BitcoinAppearances::new)
                .serve(
                        "bitcoin",
                        "runs a Bitcoin full node that serves real blocks and emulates a node implementation",
                        mode -> mode.options(ServeOptions.class)
                                .scenario(ServeOptions::scenario)
                                .port(PeerConfig::port)
                                .observer(request ->
                                        new LiveNote(request.options().note())))
                .build();
    }

    /// An observer that only has a sentence for the user.
    private record LiveNote(Optional<String> note) implements LiveObserver {

        @Override
        public void on(TraceEvent event) {}
    }

    private static Transport<BitcoinMessage> transport(BitcoinNetwork network) {
        return Objects.requireNonNull(TRANSPORTS.get(network));
    }

    private static Condition tampering(BlockSpread spread, boolean isTaken) {
        return Condition.reading(
                        spread,
                        _ -> isTaken ? !spread.tampered().isEmpty() : spread.isTamperingRefused(),
                        BlockSpread::tamperedText,
                        _ -> Optional.empty())
                .judging("tampered block", spread::tamperedArrivals)
                .advising("Make sure that a tampered block reaches a running node");
    }

    private static Condition tipsAgree(BlockSpread spread) {
        return Condition.reading(
                        spread,
                        _ -> spread.hasAccepted() && spread.tipCount() == 1,
                        BlockSpread::tipText,
                        _ -> Optional.empty())
                .judging("node", () -> spread.nodes() < 2 ? 0 : spread.nodes())
                .advising("Add a node, so that at least two are running");
    }

    private static MetricDefinition spread(String name, String doc, ToDoubleFunction<BlockSpread> number) {
        return SPREAD.metric(name, COUNT, doc, spread -> Measurement.of(1, number.applyAsDouble(spread)));
    }

    /// An attempt to connect must time out well before the handshake does, or an unreachable peer would count as
    /// silent.
    private static Deadlines deadlines(ClientConfig config) {
        return Deadlines.DEFAULT.withConnect(
                Duration.ofMillis(Math.max(1, config.answerWithin().toMillis() / 2)));
    }
}
