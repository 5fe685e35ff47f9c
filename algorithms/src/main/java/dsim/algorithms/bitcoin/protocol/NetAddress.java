package dsim.algorithms.bitcoin.protocol;

import dsim.actor.ByteString;

/// The address of a node in a version message. Nodes do not rely on it.
///
/// @param services see [BitcoinMessage.Version]
/// @param ip 16 bytes: an IPv6 address, or a mapped IPv4 address
/// @param port 16 bits
public record NetAddress(long services, ByteString ip, int port) {

    public static final int IP_SIZE = 16;

    public static final NetAddress NONE = new NetAddress(0, ByteString.of(new byte[IP_SIZE]), 0);
}
