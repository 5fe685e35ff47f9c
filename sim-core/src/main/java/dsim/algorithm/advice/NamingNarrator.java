package dsim.algorithm.advice;

import dsim.actor.Address;
import java.util.Map;

/// A narrator that names nodes which its events mention only by their identities, such as a leader in another process.
public interface NamingNarrator {

    /// Receives the identities of all nodes of its algorithm, before the first event.
    void learnIdentities(Map<Address, Object> identities);
}
