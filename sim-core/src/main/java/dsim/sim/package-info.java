/// The simulator. A [dsim.sim.Simulation] runs actors with a virtual clock and a simulated network. The same
/// configuration and seed give the same events on every machine.
///
/// A run has one thread. It takes the earliest event from the queue, moves the clock to its time, and lets one node
/// handle it, which takes no virtual time.
///
/// These optimizations never change the result of a run:
///
/// - Events are sorted late. The event queue collects events that lie far in the future in unsorted buckets, and sorts
///   a bucket only when its events are due. Most timeouts are cancelled early, and then never have to be sorted.
/// - Cache misses are avoided. A node consists of few objects, and the simulator loads them into the processor's cache
///   shortly before the node's next event. When a node answers a message, the simulator reuses the connection that it
///   has just looked up.
/// - Unneeded work is skipped. The simulator skips work that no check, metric or log needs, such as computing the size
///   of a message.
/// - Few classes are loaded. A short command spends most of its time loading classes. dsim therefore loads only the
///   classes that your command and your algorithms need. Code that runs at startup or at every event avoids four slow
///   features of Java: lambdas that capture variables, the generated `equals` and `hashCode` of records, `Formatter`,
///   and `SecureRandom`.
@NullMarked
package dsim.sim;

import org.jspecify.annotations.NullMarked;
