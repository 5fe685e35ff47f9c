/** The deprecated scenario builder. It writes a scenario file, which the current reader compiles. */
@NullMarked
package dsim.scenarios;

import org.jspecify.annotations.NullMarked;
