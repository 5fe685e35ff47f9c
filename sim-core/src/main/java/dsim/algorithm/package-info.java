/// How an algorithm describes itself: its name, parameters, actor, checks, metrics, and how it runs live.
///
/// Everything dsim knows about an algorithm comes from an [dsim.algorithm.AlgorithmProvider]. Scenario files, help
/// texts, reports and live commands follow from it.
@NullMarked
package dsim.algorithm;

import org.jspecify.annotations.NullMarked;
