package dsim.scenarios.live.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.scenarios.live.LiveRuns;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MismatchesTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.1.1, 192.0.2.2, 1",
        "2001:db8::1, 192.0.2.2, 1",
        "127.0.1.1, 127.0.0.1, 0",
        "192.0.2.1, 192.0.2.2, 0"
    })
    void warnOfAnAddressThatTheOthersCannotReach(String own, String other, int warnings) {
        Scenario scenario = LiveRuns.read("{stop: {at: 1s}, nodes: {p: {run: bully, count: 2}}}")
                .orThrow();
        Placement placement = new Placement(ImmutableSet.of("p1"), ImmutableMap.of(), true, 0);
        ImmutableMap<Address, Address> known = ImmutableMap.of(
                Group.address("p1"), Address.of(own, 7001), Group.address("p2"), Address.of(other, 7002));

        assertEquals(
                warnings, new Mismatches(placement, scenario, known).warnings().size());
    }
}
