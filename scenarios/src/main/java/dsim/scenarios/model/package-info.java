/// The object model of a scenario: nodes, network, faults, workload and expectations.
///
/// A `Scenario` is immutable, so many runs can share it. Together with its seed, and the files of its programs, it
/// determines a run completely.
@NullMarked
package dsim.scenarios.model;

import org.jspecify.annotations.NullMarked;
