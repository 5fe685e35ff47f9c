/**
 * Cryptography that the JDK does not provide: RIPEMD-160 and the curve secp256k1, by Bouncy Castle.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.bitcoin.crypto;

import org.jspecify.annotations.NullMarked;
