/**
 * Clients that store a table or ask for a value.
 *
 * <p>{@code ChordClient} is the actor. It is no member of the ring, and sends its requests to a member.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.client;

import org.jspecify.annotations.NullMarked;
