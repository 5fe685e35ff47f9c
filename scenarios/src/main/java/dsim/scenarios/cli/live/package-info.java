/**
 * Commands that run nodes on real sockets.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.live;

import org.jspecify.annotations.NullMarked;
