package dsim.algorithms.election.protocol;

import java.time.Duration;
import java.util.Optional;

/// The configuration of nodes that notice their leader's crash only if they probe the leader.
public interface Probing {

    /// The advice for nodes without probes, as a sentence without a full stop.
    String ADVICE = "To let the nodes notice it, give their group 'params: {probe-every: 1s}', and set 'stop.at'";

    /// The time between two probes; empty if the nodes send none.
    Optional<Duration> probeEvery();
}
