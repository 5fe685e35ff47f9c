package dsim.sim;

import dsim.testkit.HostContract;
import dsim.testkit.SimulatedStage;

/// The simulated sockets, on which actors meet programs, fulfil the host contract.
class SimulatedSocketsTest extends HostContract {

    @Override
    protected Stage stage() {
        return new SimulatedStage(SEED, /* usesSockets= */ true);
    }

    @Override
    protected boolean tracesAtSockets() {
        return true;
    }
}
