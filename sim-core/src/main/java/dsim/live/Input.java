package dsim.live;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
import dsim.network.DropReason;

/// An input of a node. Each node numbers its connections from 1, in the order in which they were opened or accepted.
public sealed interface Input {

    /// The node starts.
    record Start() implements Input {}

    /// The node accepts a connection.
    record Accepted(int connection, Address peer) implements Input {}

    /// A connection that the node has opened is established.
    ///
    /// @param local the node's own socket, with the temporary port that the peer sees
    record Connected(int connection, Address local) implements Input {}

    /// Bytes are received on a connection.
    record Bytes(int connection, ByteString bytes) implements Input {}

    /// A message is received on a connection, if its transport
    /// [records messages][dsim.codec.Transport#recordedMessages].
    ///
    /// @param message as its schema encodes it
    record Message(int connection, ByteString message) implements Input {}

    /// Bytes received on such a connection are dropped. The connection ends unless it is over.
    record Dropped(int connection, String what, int size, DropReason reason) implements Input {}

    /// The storage of the node answers a request.
    ///
    /// @param message as its schema encodes it
    record Stored(ByteString message) implements Input {}

    /// A connection has ended, or could not be opened.
    record Ended(int connection, DisconnectReason reason) implements Input {}

    /// A datagram is received.
    record Packet(Address from, ByteString bytes) implements Input {}

    /// A datagram could not be sent.
    record Unsent(Address to, DropReason reason) implements Input {}

    /// A timer fires.
    ///
    /// @param number counts the timers that the node has set, from 1; 0 is the timer for the end of the run
    record Timer(long number) implements Input {}

    /// The host carries out a part of a scenario's workload or faults.
    ///
    /// @param number the position of the request or the fault in its list, from 0
    record Planned(Act act, int number) implements Input {

        /// The kinds of planned steps that the host carries out.
        public enum Act {
            /// A client sends a request to the node.
            REQUEST,
            /// A fault begins. The node of the step has no meaning; further steps follow for the nodes that the fault
            /// hits.
            FAULT,
            /// A fault with a duration has ended. The node of the step has no meaning.
            FAULT_END,
            CRASH,
            RESTART,
            RESTART_WITHOUT_STATE,
            PAUSE,
            RESUME
        }
    }
}
