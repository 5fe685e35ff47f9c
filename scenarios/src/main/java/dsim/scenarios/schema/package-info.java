/**
 * Types of values in scenarios. They convert syntax trees to typed values and provide the JSON Schema.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.schema;

import org.jspecify.annotations.NullMarked;
