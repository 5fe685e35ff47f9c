/**
 * Reads and writes Python pickles that contain only data. Shared by protocols whose messages are pickles.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.pickle;

import org.jspecify.annotations.NullMarked;
