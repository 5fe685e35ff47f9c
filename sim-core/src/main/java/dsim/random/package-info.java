/// Reproducible random numbers. Each is a function of a seed, the name of a stream and an index, so streams are
/// independent of each other and identical on every machine.
///
/// Derive a `StreamKey` from the `Seed` for each purpose, and draw from it with an `Rng`. A new draw for one purpose
/// then changes no other stream, so old records still replay.
@NullMarked
package dsim.random;

import org.jspecify.annotations.NullMarked;
