/**
 * The gossip assignment as published programs speak it: texts over TCP. {@link dsim.algorithms.gossip.lab.Dialect} is the table of
 * their texts, {@link dsim.algorithms.gossip.lab.LabSeed} and {@link dsim.algorithms.gossip.lab.LabPeer} are the actors.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gossip.lab;

import org.jspecify.annotations.NullMarked;
