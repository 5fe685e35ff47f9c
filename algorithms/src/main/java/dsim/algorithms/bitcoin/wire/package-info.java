/**
 * Messages between Bitcoin nodes and their encoding.
 *
 * <p>{@code BitcoinMessage} lists the messages, and {@code BitcoinWire} converts them to frames and back. The bytes come from
 * strangers, so malformed frames are expected.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.wire;

import org.jspecify.annotations.NullMarked;
