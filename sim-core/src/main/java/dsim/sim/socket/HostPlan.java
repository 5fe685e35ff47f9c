package dsim.sim.socket;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;

/**
 * How programs reach a node, besides by its name.
 *
 * @param names host names and IPv4 addresses. Nodes with different ones can bind the same port
 * @param port where an actor listens; ignored for programs
 * @param self the address that an actor gives to others
 */
public record HostPlan(ImmutableList<String> names, int port, Address self) {}
