package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.document.Column;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Shows the clients, and the block of the first client between its neighbours, with the link that each tampered
/// version breaks.
public final class ChainAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final Address BEFORE = Address.of("(before)", 0);
    private static final Address BLOCK = Address.of("(block)", 0);
    private static final Address AFTER = Address.of("(after)", 0);
    private static final Address WORKING = Address.of("(working)", 0);

    private final TamperingWorking working = new TamperingWorking();
    private Optional<Fetched> original = Optional.empty();
    private Address client = TraceEvent.noNode();

    @Override
    public Map<Address, Appearance> apply(TraceEvent event) {
        Map<Address, Appearance> changed = new LinkedHashMap<>(BitcoinAppearances.ofClient(event));
        if (event.subject() instanceof Fetched fetched
                && (original.isEmpty() || event.node().equals(client))) {
            original = Optional.of(fetched);
            client = event.node();
            changed.putAll(chain(fetched, fetched.block()));
        } else if (event.kind() == TraceEvent.Kind.SEND
                && event.node().equals(client)
                && event.subject() instanceof BitcoinMessage.BlockMessage sent) {
            changed.putAll(chain(original.orElseThrow(), sent.block()));
            changed.put(
                    WORKING,
                    Appearance.of("")
                            .stages(working.stages(
                                    client.host(), original.orElseThrow().block(), sent.block())));
        }
        return changed;
    }

    private static ImmutableMap<Address, Appearance> chain(Fetched fetched, Block version) {
        ImmutableMap.Builder<Address, Appearance> cards = ImmutableMap.builder();
        fetched.previous().ifPresent(header -> cards.put(BEFORE, card(fields(fetched.height() - 1, header), "")));
        Hash256 root = version.merkleTree().root();
        String fault = "";
        if (!root.equals(version.header().merkleRoot())) {
            fault = "the two roots differ";
        } else if (!version.header().hasProofOfWork()) {
            fault = "its hash is above the target";
        }
        Table.Builder own = fields(fetched.height(), version.header());
        own.row("computed root", BitcoinAppearances.lastDigits(root));
        cards.put(BLOCK, card(own, fault).pointer(BEFORE));
        fetched.next().ifPresent(header -> {
            Table.Builder next = fields(fetched.height() + 1, header);
            cards.put(
                    AFTER,
                    header.previous().equals(version.hash())
                            ? card(next, "").pointer(BLOCK)
                            : card(next, "it names the original block"));
        });
        return cards.buildOrThrow();
    }

    private static Table.Builder fields(int height, BlockHeader header) {
        Table.Builder table = Table.titled("", "block " + height, Column.words("", "field"), Column.words("", "value"));
        table.row("previous", BitcoinAppearances.lastDigits(header.previous()));
        table.row("hash", BitcoinAppearances.lastDigits(header.hash()));
        table.row("merkle root", BitcoinAppearances.lastDigits(header.merkleRoot()));
        return table;
    }

    private static Appearance card(Table.Builder fields, String fault) {
        Appearance card = Appearance.of(fault).tables(List.of(fields.build()));
        return fault.isEmpty() ? card : card.wrong("broken by the change");
    }
}
