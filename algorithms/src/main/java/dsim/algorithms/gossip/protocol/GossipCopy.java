package dsim.algorithms.gossip.protocol;

/// A copy of a gossip message on its way to a neighbour, in dsim's own protocol or in a dialect of the lab.
public interface GossipCopy {

    /// A value that is equal for all copies of the same message.
    Object original();
}
