package dsim.scenarios.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.live.control.Contacts;
import dsim.live.control.Conversation;
import dsim.live.control.Conversation.Stage;
import dsim.network.DropReason;
import dsim.scenarios.live.PeerWatch;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the warnings of live commands about other programs. The test controls the clock and the connections of the
/// host.
class LiveWarningsTest {

    private static final Address PEER = Address.of("127.0.0.1", 8080);
    private static final Address SELF = Address.of("p1", 1);
    private static final ImmutableMap<String, Address> NODES = ImmutableMap.of("p1", Address.of("127.0.0.1", 9000));
    private static final ByteString BYTES = ByteString.ofHex("6869");
    private static final String FOREIGN = "another protocol";

    private final VirtualHost host = new VirtualHost();
    private final List<String> printed = new ArrayList<>();
    private final Misunderstandings protocols = new Misunderstandings(host, NODES, Alternatives.NONE, printed::add);

    private record Member(ImmutableSet<Address> known, boolean needsCaller) implements AdvisingObserver {
        @Override
        public void on(TraceEvent event) {}

        @Override
        public Optional<Peers> peers() {
            return Optional.of(new Peers(known, Optional.of(Duration.ofSeconds(4))));
        }
    }

    private void converse(Stage stage, ByteString bytes, boolean isClosed) {
        host.conversations = ImmutableList.of(new Conversation(PEER, stage, bytes, host.nanos(), isClosed));
    }

    private static Address traced(Address peer) {
        return Address.of(peer.toString(), peer.port());
    }

    private static TraceEvent event(TraceEvent.Kind kind, Address node, Address peer, String reason) {
        return new TraceEvent().set(kind, 0, node, peer, "message", 1, 2, reason);
    }

    private void watchPeers(boolean needsCaller, Address... peers) {
        PeerWatch watch = new PeerWatch(new Member(ImmutableSet.copyOf(peers), needsCaller), host, NODES);
        Stream.of(peers).forEach(peer -> watch.on(event(TraceEvent.Kind.SEND, SELF, traced(peer), "")));
        watch.printTo((sentence, _) -> printed.add(sentence));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 9})
    void areAbsentWhileAClientWaitsForTheNextRound(int seconds) {
        converse(Stage.ACCEPTED, ByteString.empty(), false);
        protocols.watch(() -> true, Duration.ZERO);

        host.pass(seconds);

        assertEquals(List.of(), printed);
        assertFalse(protocols.causeOfFailure(false).orElse("").contains(FOREIGN));
        assertTrue(protocols.causeOfFailure(true).orElse("").contains(FOREIGN));
    }

    @ParameterizedTest
    @CsvSource({"ACCEPTED, false, 1", "CALLED, false, 1", "CALLED, true, 0", "CONNECTING, false, 1"})
    void reportALastingSilenceOnce(Stage stage, boolean isClosed, int reports) {
        converse(stage, ByteString.empty(), isClosed);
        protocols.watch(() -> true, Duration.ZERO);

        host.pass(60);

        assertEquals(reports, printed.size());
        assertFalse(printed.toString().contains(FOREIGN));
    }

    @Test
    void areAbsentIfTheOnlyPeerEndsAfterItHasCalled() {
        host.contacts = new Contacts(
                ImmutableSet.of(), ImmutableMap.of(PEER, DisconnectReason.REFUSED), ImmutableMap.of(), true);
        watchPeers(false, PEER);

        host.pass(60);

        assertEquals(List.of(), printed);
    }

    @ParameterizedTest
    @CsvSource({"ACCEPTED, false", "ACCEPTED, true", "CALLED, false"})
    void blameNobodyWithinALongRound(Stage stage, boolean isClosed) {
        converse(stage, ByteString.empty(), isClosed);
        protocols.watch(() -> true, Duration.ofMinutes(1));

        host.pass(50);

        assertEquals(List.of(), printed);
        assertFalse(protocols.causeOfFailure(false).orElse("").contains(FOREIGN));
    }

    @Test
    void offerTheOtherDialectsIfACallerStaysSilent() {
        converse(Stage.CALLED, ByteString.empty(), false);
        new Misunderstandings(
                        host,
                        NODES,
                        new Alternatives(Optional.of("--dialect"), false, _ -> Set.of("poll"), false),
                        printed::add)
                .watch(() -> false, Duration.ZERO);

        host.pass(60);

        assertTrue(printed.toString().contains("--dialect"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callOnlyAProgramForeignThatWasNeverUnderstood(boolean wasUnderstood) {
        converse(wasUnderstood ? Stage.HEARD : Stage.ACCEPTED, BYTES, true);
        if (wasUnderstood) {
            protocols.on(event(TraceEvent.Kind.DELIVER, SELF, traced(PEER), ""));
        }

        protocols.on(event(TraceEvent.Kind.DROP, traced(PEER), SELF, DropReason.MALFORMED.toString()));

        assertEquals(wasUnderstood, printed.toString().contains("within a message"));
        assertEquals(!wasUnderstood, printed.toString().contains(FOREIGN));
        assertEquals(!wasUnderstood, protocols.causeOfFailure(true).orElse("").contains(FOREIGN));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, false, 60, 0, false",
        "127.0.0.1, true, 7, 0, false",
        "127.0.0.1, true, 60, 2, false",
        "192.0.2.1, false, 60, 2, true"
    })
    void blameAFirewallOnlyIfRemotePeersNeverCallBack(
            String ip, boolean needsCaller, int seconds, int sentences, boolean namesFirewall) {
        Address peer = Address.of(ip, 8080);
        host.contacts = new Contacts(ImmutableSet.of(peer), ImmutableMap.of(), ImmutableMap.of(), false);
        watchPeers(needsCaller, peer);

        host.pass(seconds);

        assertEquals(sentences, printed.size());
        assertEquals(namesFirewall, printed.toString().contains("firewall"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void areAbsentIfARefusingPeerReturnsAtAnotherPort(boolean returns) {
        Address restarted = Address.of("127.0.0.1", 8081);
        host.contacts = new Contacts(
                returns ? ImmutableSet.of(restarted) : ImmutableSet.of(),
                ImmutableMap.of(PEER, DisconnectReason.REFUSED),
                ImmutableMap.of(),
                returns);
        watchPeers(true, PEER, restarted);

        host.pass(60);

        assertEquals(returns, printed.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void offerTheOtherDialectsWheneverAFailedCommandHasNotUnderstoodItsPartner(boolean isClosed, boolean hasGivenUp) {
        Misunderstandings withDialects = new Misunderstandings(
                host,
                NODES,
                new Alternatives(Optional.of("--dialect"), false, _ -> Set.of("poll"), false),
                printed::add);

        converse(Stage.ACCEPTED, ByteString.empty(), isClosed);
        assertTrue(withDialects.causeOfFailure(hasGivenUp).orElseThrow().contains("--dialect"));

        converse(Stage.HEARD, BYTES, isClosed);
        assertEquals(Optional.empty(), withDialects.causeOfFailure(hasGivenUp));
    }

    @ParameterizedTest
    @CsvSource({
        "HEARD, 6869, false, 1, 0",
        "HEARD, 6869, false, 5, 1",
        "HEARD, 0a, false, 5, 0",
        "HEARD, 6869, true, 5, 0",
        "CALLED, 6869, true, 1, 1"
    })
    void countAMessageThatStaysIncomplete(Stage stage, String rest, boolean isClosed, int seconds, int unread) {
        host.conversations =
                ImmutableList.of(new Conversation(PEER, stage, BYTES, 0, isClosed).incomplete(ByteString.ofHex(rest)));
        protocols.watch(() -> false, Duration.ZERO);

        host.pass(seconds);

        assertEquals(unread, protocols.unread().count());
    }

    @Test
    void doNotCallAServerForeignThatOnlyHangsUp() {
        converse(Stage.ACCEPTED, ByteString.empty(), true);

        assertFalse(protocols.causeOfFailure(true).orElseThrow().contains(FOREIGN));
    }
}
