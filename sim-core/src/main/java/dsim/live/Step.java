package dsim.live;

import com.google.common.collect.ImmutableList;
import java.time.Instant;
import java.util.Optional;

/// One input of a node, and its effects. The effects follow from the inputs up to this one.
///
/// @param node the name of the node
/// @param atNanos the monotonic time since the run began, which does not advance during a step
/// @param input the input
/// @param clock the wall clock time, if the actor has read it; it does not advance during a step
/// @param effects what the node did, one line each, in order
public record Step(String node, long atNanos, Input input, Optional<Instant> clock, ImmutableList<String> effects) {}
