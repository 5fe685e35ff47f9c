/**
 * What the lines and messages of programs mean.
 *
 * <p>{@code Watch} applies the rules of {@code watch:}, which turn lines and messages into facts. The other classes read these facts:
 * the checks, the role {@code leader}, the metrics of an overlay, and the labels in the player. {@code ProgramAlgorithm} offers them
 * to scenarios.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.program.watch;

import org.jspecify.annotations.NullMarked;
