package dsim.sim;

import dsim.testkit.HostContract;
import dsim.testkit.SimulatedStage;

/** The simulator fulfils the host contract. */
class SimulatedHostTest extends HostContract {

    @Override
    protected Stage stage() {
        return new SimulatedStage(SEED, /* usesSockets= */ false);
    }
}
