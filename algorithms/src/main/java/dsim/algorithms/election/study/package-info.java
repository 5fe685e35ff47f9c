/**
 * {@code measure elections}: message counts of leader elections beside the closed forms.
 *
 * <p>{@code Elections} plans the runs, {@code ClosedForms} supplies the formulas of one algorithm, and {@code ElectionReport}
 * compares the two.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.election.study;

import org.jspecify.annotations.NullMarked;
