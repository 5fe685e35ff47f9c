package dsim.algorithms.bitcoin.protocol.client;

import dsim.actor.DisconnectReason;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;

/// A client's task on one connection. Starts after the handshake.
interface PeerTask {

    /// The services that the client offers in its version message.
    default long services() {
        return 0;
    }

    /// The height in the client's version message.
    default int startHeight() {
        return 0;
    }

    /// Checks the peer's version message before it is answered. Fails the connection if the peer cannot help.
    default void onVersion(Version theirs) {}

    void start(Version theirs);

    /// A message that the connection does not handle itself.
    void onMessage(BitcoinMessage message);

    void onTimeout(ClientTimer wait);

    void onDisconnect(DisconnectReason why);

    void onFailure(Failure failure, String sentence);
}
