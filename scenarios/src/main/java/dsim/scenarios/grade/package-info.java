/**
 * Hunts the programs of a class with the same seeds.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.grade;

import org.jspecify.annotations.NullMarked;
