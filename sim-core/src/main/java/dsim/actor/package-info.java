/// The interface between an algorithm and its environment. An [dsim.actor.Actor] uses a [dsim.actor.Context], and runs
/// unchanged in the simulator and on sockets.
///
/// The host calls an actor for one event at a time. The actor must take time, random numbers and communication from its
/// context alone, and its messages must be immutable. Otherwise the same seed does not give the same run.
@NullMarked
package dsim.actor;

import org.jspecify.annotations.NullMarked;
