/// Runs a subclass of [dsim.algorithm.Node] as an algorithm. Start reading at `NodeAlgorithm`.
@NullMarked
package dsim.algorithm.node;

import org.jspecify.annotations.NullMarked;
