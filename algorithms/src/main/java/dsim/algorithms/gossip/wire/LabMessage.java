package dsim.algorithms.gossip.wire;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.advice.MaybeForeign;
import dsim.algorithm.advice.QuotedRequest;
import dsim.algorithms.gossip.protocol.GossipCopy;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.trace.Bookkeeping;
import dsim.trace.Captioned;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Messages of the assignment, independent of their texts. `peer` is the peer that a message is about, `sender` the one
/// that sends it, as far as the text contains them.
public sealed interface LabMessage extends Bookkeeping {

    @Override
    default List<String> bookkeepingFields() {
        return List.of("form", "hasDegrees");
    }

    /// The host of addresses that a text does not contain.
    String UNKNOWN_HOST = "0.0.0.0";

    /// An address that a text does not contain.
    Address UNKNOWN = Address.of(UNKNOWN_HOST, 0);

    /// How a message is written.
    Form form();

    /// The peer that the message is about.
    default Address peer() {
        return UNKNOWN;
    }

    /// Where [#peer] can be reached: many programs state no IP address, or the loopback address.
    default Address reachablePeer(Address from) {
        String host = peer().host();
        boolean isStated = !host.equals(UNKNOWN_HOST) && !host.startsWith("127.") && !host.equals("localhost");
        // A simulated node is known by its name, but its port belongs to the address that it states.
        boolean isSimulated = !host.equals(UNKNOWN_HOST) && from.name().equals(from.host());
        return isStated || isSimulated ? peer() : Address.of(from.host(), peer().port());
    }

    /// The node that sends it.
    default Address sender() {
        return UNKNOWN;
    }

    /// The request on which the seeds vote.
    default String request() {
        return "";
    }

    /// The time stamp of the message, as written.
    default String time() {
        return "";
    }

    /// How a message is written.
    ///
    /// @param flaw irregularity of its encoding; empty if there is none
    record Form(Dialect dialect, String flaw) {

        /// How the answer is written.
        public Form reply() {
            return new Form(dialect, "");
        }
    }

    /// Asks a seed to list a peer, and for its list.
    record Register(Form form, Address peer) implements LabMessage, QuotedRequest {

        @Override
        public String sentText() {
            return form.dialect().texts().write(this);
        }
    }

    /// The list of a seed.
    ///
    /// @param hasDegrees whether the text contains degrees
    record PeerList(Form form, ImmutableList<PeerEntry> peers, boolean hasDegrees) implements LabMessage, Captioned {

        /// Names only the peers, because the dialect decides whether their degrees are sent.
        @Override
        public String caption() {
            return peers.stream()
                    .map(peer -> peer.address().name())
                    .collect(Collectors.joining(", ", "PeerList[peers=[", "]]"));
        }
    }

    /// A seed informs its peers of a new one.
    record NewPeer(Form form, Address peer, Address sender) implements LabMessage {}

    /// Reports a new link of a peer to a seed.
    record NewLink(Form form, Address peer) implements LabMessage {}

    record LinkCounted(Form form, int degree) implements LabMessage {}

    record Connect(Form form, Address peer) implements LabMessage {}

    record Accept(Form form) implements LabMessage {}

    /// A gossip message. Peers forward its text unchanged, and recognize the message by its text.
    ///
    /// @param peer the origin
    /// @param number as counted by the origin
    record Gossip(Form form, String text, Address peer, int number) implements LabMessage, GossipCopy {

        /// The text already contains the peer and the number.
        @Override
        public List<String> bookkeepingFields() {
            return List.of("form", "peer", "number");
        }

        @Override
        public Object original() {
            return text;
        }
    }

    record LivenessRequest(Form form, String time, Address peer) implements LabMessage, Liveness.Request {}

    /// Answers a [LivenessRequest].
    ///
    /// @param time the time in the request
    /// @param asker host of the peer that asked
    record LivenessReply(Form form, String time, String asker, Address peer) implements LabMessage, Liveness.Reply {
        @Override
        public Optional<Address> author() {
            return Optional.of(peer).filter(address -> address.port() != 0);
        }
    }

    /// Reports a dead peer to a seed.
    record DeadNode(Form form, Address peer, String time, Address sender) implements LabMessage, Liveness.Report {
        @Override
        public Optional<Address> author() {
            return Optional.of(sender).filter(address -> address.port() != 0);
        }
    }

    /// Asks a neighbour whether it is still connected to a peer that seems to be dead.
    record Suspicion(Form form, Address peer, Address sender) implements LabMessage {}

    record Opinion(Form form, Address peer, boolean isAlive, Address sender) implements LabMessage {}

    /// A seed introduces itself to another one.
    record SeedHello(Form form, Address peer) implements LabMessage {}

    /// A seed proposes to the others to list a peer.
    record ProposedPeer(Form form, String request, Address peer, Address sender) implements LabMessage {}

    /// A seed proposes to the others to remove a dead peer.
    record ProposedDeath(Form form, String request, Address peer, Address sender) implements LabMessage {}

    /// More than half of the seeds agree that a peer is dead.
    record ConfirmedDeath(Form form, Address peer) implements LabMessage {}

    record PeerVote(Form form, String request, Address sender) implements LabMessage {}

    record DeathVote(Form form, String request, Address peer, Address sender) implements LabMessage {}

    /// A peer states its degree, and waits for an answer or the end of the connection. The seed has already counted
    /// each link.
    record Notice(Form form, String text) implements LabMessage {}

    /// A text that is no message in any dialect.
    record Unknown(Form form, String text) implements LabMessage, MaybeForeign {
        @Override
        public Optional<ByteString> foreignBytes() {
            return Optional.of(ByteString.of(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /// A client's request to originate a gossip message. It is not transmitted.
    record Say(Form form) implements LabMessage {}
}
