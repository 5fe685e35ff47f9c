/** Deprecated names that forward to {@link dsim.codec}. */
@NullMarked
package dsim.shape;

import org.jspecify.annotations.NullMarked;
