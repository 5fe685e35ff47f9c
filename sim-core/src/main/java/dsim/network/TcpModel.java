package dsim.network;

/// How connections use the network. Details: `docs/network.md`.
///
/// With [#SIMPLE], a cut drops each packet whose last byte leaves the sender during the cut.
public enum TcpModel {

    /// Segments, congestion control and buffers, as in Linux with Reno.
    RENO,

    /// Each message is one packet of any size, and is sent at once. Releases up to 0.3.0 have only this model.
    SIMPLE
}
