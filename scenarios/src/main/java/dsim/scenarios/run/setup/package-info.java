/// Translates a scenario into the plan of a simulation. Start reading at `SimulationPlan`.
@NullMarked
package dsim.scenarios.run.setup;

import org.jspecify.annotations.NullMarked;
