package dsim.algorithms.election.protocol;

import dsim.actor.Address;

/// A node that can vote and be elected.
public record Member(ProcessId id, Address address) {}
