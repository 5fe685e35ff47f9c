/**
 * Phrases that several reports share.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.reports.wording;

import org.jspecify.annotations.NullMarked;
