/**
 * The client: fetches a block from full nodes and submits tampered versions of it.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.client;

import org.jspecify.annotations.NullMarked;
