/// Runs actors on real sockets. [dsim.live.LiveHost] runs them on one event-loop thread and can record every
/// [dsim.live.Step]; [dsim.live.LiveReplay] replays the steps without sockets. Both use the same node implementation.
/// This is the only package of sim-core that uses clocks, threads and sockets.
@NullMarked
package dsim.live;

import org.jspecify.annotations.NullMarked;
