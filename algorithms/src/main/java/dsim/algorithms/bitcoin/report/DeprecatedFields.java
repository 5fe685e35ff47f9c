package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.MerkleTree;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerReacted;
import dsim.algorithms.bitcoin.script.Payee;
import dsim.algorithms.bitcoin.script.ScriptType;
import dsim.algorithms.bitcoin.script.Scripts;
import dsim.algorithms.bitcoin.tamper.Tampering;
import dsim.algorithms.bitcoin.validation.Coins;
import dsim.algorithms.bitcoin.validation.Validation;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The deprecated JSON fields of {@code live bitcoin}. */
public final class DeprecatedFields {

    private final BitcoinNetwork network;
    private final Coins coins;

    DeprecatedFields(BitcoinNetwork network, Coins coins) {
        this.network = network;
        this.coins = coins;
    }

    Section ofBlock(
            Block block,
            Validation validation,
            Optional<TamperedBlock> tampered,
            Optional<BlockHeader> next,
            String verdict) {
        return new Value.Fields(() -> ImmutableMap.of(
                        "block",
                        header(block.header()),
                        "coinbase-text",
                        BlockReport.coinbaseText(block),
                        "transactions",
                        Lists.transform(block.transactions(), this::transaction),
                        "rules",
                        rules(validation),
                        "tampering",
                        tampered.<Object>map(DeprecatedFields::tampering).orElse(Optional.empty()),
                        "next",
                        next.map(DeprecatedFields::header),
                        "peers",
                        ImmutableList.of(),
                        "verdicts",
                        ImmutableList.of(verdict)))
                .asSection();
    }

    /**
     * The fields about peers.
     *
     * @param reactions the fields of each row of {@code peers}
     */
    public static Section ofPeers(boolean isFetched, List<ImmutableMap<String, ?>> reactions) {
        return new Value.Fields(() ->
                        ImmutableMap.of("fetched", isFetched, "failed-peers", ImmutableList.of(), "peers", reactions))
                .asSection();
    }

    public static ImmutableMap<String, ?> reaction(PeerReacted reacted) {
        ImmutableMap.Builder<String, Object> fields = ImmutableMap.builder();
        fields.put("asked-for", reacted.wasRequested())
                .put("announced", reacted.wasAnnounced())
                .put("kept", reacted.retrieval().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        reacted.disconnectedAfter()
                .ifPresent(after -> fields.put("disconnected-after-seconds", Numbers.inSeconds(after.toNanos())));
        return fields.buildOrThrow();
    }

    private static ImmutableMap<String, ?> header(BlockHeader header) {
        return ImmutableMap.of(
                "hash",
                header.hash().toString(),
                "version",
                header.version(),
                "previous",
                header.previous().toString(),
                "merkle-root",
                header.merkleRoot().toString(),
                "time",
                header.time(),
                "bits",
                header.target().toString(),
                "target",
                header.target().digits(),
                "nonce",
                header.nonce(),
                "pow-ok",
                header.hasProofOfWork(),
                "header",
                HexFormat.of().formatHex(header.toByteArray()));
    }

    private ImmutableMap<String, ?> transaction(Transaction transaction) {
        return ImmutableMap.of(
                "inputs",
                Lists.transform(transaction.inputs(), this::input),
                "outputs",
                Lists.transform(transaction.outputs(), this::output));
    }

    private ImmutableMap<String, ?> input(TxIn input) {
        return ImmutableMap.of(
                "txid",
                input.spends().txid().toString(),
                "index",
                input.spends().index(),
                "script",
                input.script().toString(),
                "sequence",
                input.sequence(),
                "witness",
                Lists.transform(input.witness(), ByteString::toHex),
                "spent",
                coins.coin(input.spends()).map(coin -> output(coin.output())));
    }

    private ImmutableMap<String, ?> output(TxOut output) {
        Script script = output.script();
        ScriptType type = Scripts.typeOf(script);
        Optional<String> address = type == ScriptType.PAY_TO_KEY
                ? Scripts.targetOf(script).map(key -> Payee.addressOfKey(key, network))
                : Payee.addressOf(script, network);
        return ImmutableMap.of(
                "value", output.value(), "script", script.toString(), "type", type.toString(), "address", address);
    }

    private static List<?> rules(Validation validation) {
        return Lists.transform(
                validation.findings(),
                finding -> ImmutableMap.of(
                        "rule",
                        finding.rule().title(),
                        "result",
                        finding.result().word(),
                        "evidence",
                        finding.evidence(),
                        "reasons",
                        Lists.transform(
                                finding.reasons(),
                                reason -> ImmutableMap.of(
                                        "reject", reason.rejectName(), "evidence", reason.evidence()))));
    }

    private static ImmutableMap<String, ?> tampering(TamperedBlock tampered) {
        Tampering tampering = tampered.tampering();
        int leaf = tampering.redirection().transaction();
        List<MerkleTree.Step> after = tampering.last().block().merkleTree().path(leaf);
        List<?> path = Lists.transform(
                tampering.original().merkleTree().path(leaf),
                step -> ImmutableMap.of(
                        "level",
                        step.level(),
                        "index",
                        step.index(),
                        "old",
                        step.hash().toString(),
                        "new",
                        after.get(step.level()).hash().toString(),
                        "sibling",
                        after.get(step.level()).sibling().toString()));
        List<?> steps = Streams.zip(
                        tampering.variants().stream(),
                        tampered.validations().stream(),
                        (variant, validation) ->
                                ImmutableMap.of("size", variant.block().size(), "rules", rules(validation)))
                .toList();
        return ImmutableMap.of("merkle-path", path, "steps", steps);
    }
}
