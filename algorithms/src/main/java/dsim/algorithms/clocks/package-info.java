/**
 * Clock synchronization: the algorithms of Cristian and of Berkeley, simulated and with the programs of a course.
 *
 * <p>{@code Clocks} declares the algorithms. The main actors are {@code CristianClient}, {@code TimeServer} and
 * {@code BerkeleyNode}. An actor sees only its own clock; {@code TrueClocks} compares the clocks with the true time for the
 * checks.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.algorithms.clocks;

import org.jspecify.annotations.NullMarked;
