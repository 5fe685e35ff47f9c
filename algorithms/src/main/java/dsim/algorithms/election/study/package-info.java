/**
 * {@code measure elections}: message counts of leader elections beside the closed forms.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.election.study;

import org.jspecify.annotations.NullMarked;
