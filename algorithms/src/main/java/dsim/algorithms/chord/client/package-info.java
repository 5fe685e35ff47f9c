/**
 * Clients that store a table or ask for a value, and the reports of live runs.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.chord.client;

import org.jspecify.annotations.NullMarked;
