package dsim.scenarios.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.bitcoin.live.FetchReport;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.client.ClientConfig;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.client.Failure;
import dsim.algorithms.bitcoin.report.BlockOptions;
import dsim.scenarios.cli.option.ModeOptions;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The messages of `live bitcoin` while it waits for public nodes. The events are made up, so no name is resolved.
class WaitingFetchTest {

    private static final Address PEER = Address.of("127.0.0.1", 8333);
    private static final Tree HEIGHT = new Tree.Leaf(SourceRange.beginningOf(Source.commandLine("")), "170", true);

    private final FetchReport report = new FetchReport(
            ModeOptions.record(BlockOptions.class, ImmutableMap.of("height", HEIGHT)),
            ModeOptions.record(ClientConfig.class, ImmutableMap.of()));

    private void follow(Kind kind, Object subject) {
        report.on(new TraceEvent().set(kind, 0, Address.of("client", 1), subject));
    }

    @Test
    void namesThePeerUntilItsHandshakeIsOver() {
        follow(Kind.OBSERVATION, new ClientObservation.Connecting(PEER));
        assertTrue(report.progress().orElseThrow().text().contains(PEER.toString()));

        follow(Kind.OBSERVATION, new ClientObservation.Connected(PEER, "", 70_015, 0, 0));
        assertEquals(Optional.empty(), report.progress());
    }

    @ParameterizedTest
    @CsvSource({
        "SILENT, 4, false, 0",
        "SILENT, 5, false, 1",
        "DISCONNECTED, 5, false, 1",
        "REFUSED, 5, false, 0",
        "SILENT, 5, true, 0"
    })
    void warnsOfAFirewallAfterFiveMuteNodes(Failure failure, int nodes, boolean hasAnswer, int warnings) {
        if (hasAnswer) {
            follow(Kind.DELIVER, new BitcoinMessage.Verack());
        }
        for (int i = 0; i < nodes; i++) {
            follow(Kind.OBSERVATION, new ClientObservation.PeerFailed(PEER, failure, ""));
        }

        assertEquals(warnings, report.warnings().size());
        assertFalse(report.isDone());
    }
}
