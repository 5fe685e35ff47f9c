package dsim.algorithms.gcd.wire;

import dsim.actor.ByteString;

/// The bytes that a fuzzing peer sends or receives.
public record RawMessage(ByteString bytes) {}
