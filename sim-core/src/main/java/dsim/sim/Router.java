package dsim.sim;

import dsim.actor.Address;
import java.time.Duration;

/// Carries the messages of nodes that use one kind of transport.
interface Router {

    /// Sends a message. The receiver's handler is never called from here.
    void send(SimNode from, Address to, Object message);

    /// Opens a connection to a peer to which the node has none, and fires a timer when it is open.
    default void connect(SimNode node, Address to, Object timer) {
        node.setTimer(timer, Duration.ZERO);
    }

    /// Closes the connection to a peer after everything sent before. Does nothing if there is none.
    void close(SimNode node, Address peer);

    /// Drops what is stored for a node that has crashed.
    void onCrash(SimNode node);
}
