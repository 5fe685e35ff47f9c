/// The network model. [dsim.network.Network] determines when the copies of a message arrive, from latency, loss,
/// duplication, order, bandwidth and faults. Nodes are indexes here; messages are ids.
@NullMarked
package dsim.network;

import org.jspecify.annotations.NullMarked;
