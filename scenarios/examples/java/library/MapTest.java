package app;

import dsim.junit.SimTest;

class MapTest {

    @SimTest(scenario = "restart.yaml", seeds = 2, vary = true)
    void keepsAcknowledgedWrites() {}
}
