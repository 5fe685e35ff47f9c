/** Compares a finished run with what the user has asked for. Internal: may change in any release. */
@NullMarked
package dsim.scenarios.run.advice;

import org.jspecify.annotations.NullMarked;
