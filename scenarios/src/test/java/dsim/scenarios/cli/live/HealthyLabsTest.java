package dsim.scenarios.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A healthy lab prints no warning, whenever it starts, and also if a peer restarts. The labs run on the virtual clock.
class HealthyLabsTest {

    /// The terminals of the node "first" and of the node "own", which starts later. The node "other" runs the same
    /// program as "own".
    private static List<SimulatedTerminal> run(String first, String member, int startSeconds, String fault) {
        Scenario scenario = Scenario.parse("""
            stop: {at: 150s}
            network: {latency: 1ms..5ms}
            nodes:
              first: {run: %1$s}
              own: {run: %2$s, start: {at: %3$ds}}
              other: {run: %2$s, start: {at: 500ms}}
            faults: [%4$s]
            """.formatted(first, member, startSeconds, fault));
        List<SimulatedTerminal> terminals =
                scenario.groups().stream().limit(2).map(SimulatedTerminal::new).toList();
        ScenarioRun.evaluate(scenario, event -> terminals.forEach(terminal -> terminal.on(event)));
        return terminals;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        uppercase-server                           | uppercase-client, params: {server: first}
        uppercase-server, params: {transport: tcp} | uppercase-client, params: {server: first, transport: tcp}
        gcd                                        | gcd-client, params: {gcd: first}
        gcd                                        | gcd-bully, params: {gcd: first}
        gcd, params: {dialect: f24}                | gcd-bully, params: {gcd: first, dialect: f24, order: smallest}
        pricefeed                                  | arbitrage, params: {feed: first}
        chord                                      | chord, params: {join: first}
        bitcoin-peer, params: {network: regtest}   | bitcoin-client, params: {peers: [first], network: regtest, height: 5}
        gossip-lab-seed                            | gossip-lab-peer, params: {seeds: first}
        gossip-lab-seed                            | gossip-lab-peer, params: {seeds: first, dialect: degrees}
        time-server                                | cristian, params: {server: first}
        berkeley-master                            | berkeley-slave, params: {master: first}
        berkeley-master, params: {every: 1min}     | berkeley-slave, params: {master: first}
        berkeley                                   | berkeley
        """)
    @Tag("proof")
    void printNoWarning(String first, String member) {
        for (int start : List.of(1, 3, 5)) {
            String restart = "{at: 10s, for: " + 4 * start + "s, crash: other}";
            for (String fault : List.of("", restart)) {
                for (SimulatedTerminal terminal : run(first, member, start, fault)) {
                    assertEquals(List.of(), terminal.warnings, "start at " + start + " s " + fault);
                    assertEquals(Optional.empty(), terminal.observer.failure());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        berkeley-master, params: {every: 1h} | berkeley-slave, params: {master: first} | sent nothing
        gcd                                  | gcd-bully, params: {gcd: first}         | isolated
        gossip-lab-seed                      | gossip-lab-peer, params: {seeds: first} | isolated
        """)
    void differFromLabsWhoseOnlyPartnerNeverAnswers(String first, String member, String warning) {
        String printed =
                run(first, member, 3, "{at: 2s, crash: other}").get(1).warnings.toString();

        assertTrue(printed.contains(warning), printed);
    }
}
