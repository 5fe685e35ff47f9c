package dsim.algorithms.gossip.protocol;

import dsim.actor.Observation;

/// A peer received a gossip message for the first time.
public interface Receipt extends Observation {

    RumourId rumour();

    /// The number of links that it travelled; 0 if it does not contain that.
    int hops();
}
