package dsim.live.control;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;

/// The TCP connections between a host and other programs so far. Trace events do not show these facts: an actor is not
/// told that a connection has opened, nor that a connection which it has closed could never be opened.
///
/// @param reached the addresses that have accepted a connection
/// @param failed the addresses at which an attempt to connect has failed, with the latest reason
/// @param causes the true causes of these failures, where the reason alone would mislead
/// @param hasAccepted whether another program has connected to a node of the host
public record Contacts(
        ImmutableSet<Address> reached,
        ImmutableMap<Address, DisconnectReason> failed,
        ImmutableMap<Address, DisconnectCause> causes,
        boolean hasAccepted) {}
