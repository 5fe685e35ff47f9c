package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;

/// Changes the links between some nodes.
///
/// @param from the senders
/// @param to the receivers
/// @param bothWays whether the rule also applies in the opposite direction
/// @param change the changes
public record LinkRule(ImmutableList<Address> from, ImmutableList<Address> to, boolean bothWays, LinkChange change) {}
