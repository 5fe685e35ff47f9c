/**
 * Labs 1 and 2 of CPSC 5520 (Seattle University): a Group Coordinator Daemon (GCD), members that answer greetings, a client, and
 * members that elect a leader. They use the protocols of the course's own programs.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.gcd;

import org.jspecify.annotations.NullMarked;
