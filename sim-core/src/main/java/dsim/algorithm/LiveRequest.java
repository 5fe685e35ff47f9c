package dsim.algorithm;

import java.util.function.LongSupplier;

/// The values with which a live command was called.
///
/// @param config the configuration of the main group; nodes of other programs have their real addresses
/// @param options the further options of the command
/// @param realNanos the real time since some moment in nanoseconds, for observers that measure how fast something was
public record LiveRequest<C, O>(C config, O options, LongSupplier realNanos) {}
