package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;

/// Node implementations and their observed behavior towards correct peers. Reactions to protocol violations:
/// [Misbehavior].
///
/// Departures: bcoin may send its version first, and all implementations support more messages than those for blocks.
///
/// The reactions were observed with local copies of Bitcoin Core 31.99, Knots 29.4.3, btcd 0.26.1 and bcoin 2.2.0. With
/// every profile, the node limits the number of entries in a message as Bitcoin Core does.
public enum NodeProfile {
    CORE(
            "/Satoshi:31.99.0/",
            70_017,
            0x409,
            31_800,
            ImmutableList.of("wtxidrelay", "sendaddrv2"),
            ImmutableList.of("sendcmpct", "ping", "feefilter")),

    /// Bitcoin Knots 29.4.3.
    KNOTS(
            "/Satoshi:29.4.3/Knots:20260508/",
            70_016,
            0x1000_0409,
            31_800,
            ImmutableList.of("wtxidrelay", "sendaddrv2"),
            ImmutableList.of("sendcmpct", "ping", "feefilter")),

    /// btcd 0.26.1.
    BTCD("/btcwire:0.5.0/btcd:0.26.1/", 70_016, 0x409, 209, ImmutableList.of("sendaddrv2"), ImmutableList.of()),

    /// bcoin 2.2.0.
    BCOIN("/bcoin:2.2.0/", 70_015, 0x9, 70_001, ImmutableList.of(), ImmutableList.of("sendcmpct", "getaddr"));

    /// The user agent in its version message.
    final String userAgent;

    final int protocol;

    /// The services that the node offers: the real node's services as far as dsim provides them, and bit 28, by which
    /// Knots recognises its own kind.
    final long services;

    /// The oldest protocol version that it accepts.
    final int oldestProtocol;

    final ImmutableList<String> beforeVerack;

    final ImmutableList<String> afterVerack;

    NodeProfile(
            String userAgent,
            int protocol,
            long services,
            int oldestProtocol,
            ImmutableList<String> beforeVerack,
            ImmutableList<String> afterVerack) {
        this.userAgent = userAgent;
        this.protocol = protocol;
        this.services = services;
        this.oldestProtocol = oldestProtocol;
        this.beforeVerack = beforeVerack;
        this.afterVerack = afterVerack;
    }

    /// Whether it answers `getheaders` while its tip is old.
    boolean answersHeadersWhileOld() {
        return this != BTCD;
    }

    /// Whether it sends `notfound` for unknown blocks. All implementations do so for transactions.
    boolean sendsNotFoundForBlocks() {
        return this == BTCD || this == BCOIN;
    }

    /// Whether it checks the transactions of a block before its proof of work, and before it looks up whether the block
    /// is known.
    boolean checksContentFirst() {
        return this == CORE || this == KNOTS;
    }

    /// Whether it requests the header of an announced block first.
    boolean requestsHeadersFirst() {
        return this == CORE || this == KNOTS;
    }

    /// Whether it ignores branches that are more than a day of blocks behind its tip.
    boolean dropsOldForks() {
        return this == CORE;
    }

    /// Whether it announces blocks on side branches.
    boolean announcesForks() {
        return this == BTCD;
    }

    /// Whether its `reject` messages contain the error names of Bitcoin Core; btcd uses sentences.
    boolean usesRejectNamesOfCore() {
        return this != BTCD;
    }

    /// Returns how the node classifies a block that it did not request.
    Misbehavior unrequested(BitcoinNetwork network) {
        return network.hasTrivialWork() ? Misbehavior.UNREQUESTED : Misbehavior.UNREQUESTED_ON_MAIN;
    }
}
