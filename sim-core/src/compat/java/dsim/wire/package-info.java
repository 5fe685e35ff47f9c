/** Deprecated names that forward to {@link dsim.codec}. */
@NullMarked
package dsim.wire;

import org.jspecify.annotations.NullMarked;
