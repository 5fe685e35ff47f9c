/** The entry to the deprecated scenario builder. */
@NullMarked
package dsim.scenarios.catalogue;

import org.jspecify.annotations.NullMarked;
