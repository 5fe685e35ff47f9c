package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// With the same input, the labs on arbitrage and on the GCD give the same answer in the simulator, live and in a
/// replay.
class SameAnswerIT {

    @TempDir
    private Path directory = Path.of("");

    private Running start(String command) {
        return Shell.in(directory).start(command.split(" ", -1));
    }

    private JsonNode json(String command) {
        return json(Shell.in(directory).run((command + " --json").split(" ", -1)));
    }

    private static JsonNode json(Shell.Said said) {
        said.assertSays(ExitCode.OK);
        return JsonMapper.shared().readTree(said.out());
    }

    private JsonNode liveUntil(String recorded, String file, String command) {
        try (Running client = start("live " + command + " --json --record " + file)) {
            return json(client.records(directory.resolve(file), recorded).stop());
        }
    }

    @Test
    void forAPriceFileAlsoOnTheSecondAttempt() throws IOException {
        Path prices = directory.resolve("prices.csv");
        Files.writeString(prices, "Pair;Price\r\nUSD/JPY;151,2\r\nEUR/USD;1,085\r\nEUR/JPY;166,0\r\n");

        JsonNode simulated = json("run arbitrage-bellman-ford --set nodes.feed.params.script=prices.csv")
                .get("exchanges");

        assertEquals(100 / 1.085 * 166 / 151.2, simulated.get(2).get("bought").asDouble(), 1e-3);
        try (Running feed = start("serve pricefeed --port 0 --script prices.csv")) {
            for (String attempt : List.of("first.rec", "second.rec")) {
                String detector = "arbitrage 127.0.0.1:" + feed.port() + " --search bellman-ford --clock feed";
                assertEquals(
                        simulated, liveUntil("CycleFound", attempt, detector).get("exchanges"));
            }
        }
        Files.delete(prices);
        assertEquals(simulated, json("replay second.rec").get("exchanges"));
        json("replay dsim-runs/arbitrage-bellman-ford-seed1");
    }

    @Test
    void forTheGreetingsOfAGroup() throws IOException {
        Files.writeString(directory.resolve("group.yaml"), """
            stop: {at: 5s}
            nodes:
              m: {run: gcd-member, count: 3}
              gcd: {run: gcd, params: {listed: [m]}}
              client: {run: gcd-client, start: {at: 1s}}
            faults: [{at: 1ms, crash: m3}]
            """);
        List<String> expected = List.of("('OK'", "('OK'", "refused");

        assertEquals(expected, greetings(json("run group.yaml")));
        try (Running gcd = start("serve gcd --port 0 --members 2 --dead-members 1")) {
            assertEquals(
                    expected,
                    greetings(json("live gcd 127.0.0.1:" + gcd.port() + " --gcd-within 5min --answer-within 5min")));
        }
    }

    /// The rest of a greeting is the client's address.
    private static List<String> greetings(JsonNode report) {
        return report.get("members")
                .valueStream()
                .map(member -> member.get("answer").asString().replaceFirst(",.*", ""))
                .sorted()
                .toList();
    }

    @Test
    void forAnElectionWithATie() throws IOException {
        Files.writeString(directory.resolve("tie.yaml"), """
            stop: {at: 20s}
            nodes:
              gcd: {run: gcd}
              p: {run: gcd-bully, count: 2, identity: [{days: 9, su-id: 3000000}, {days: 9, su-id: 2000000}], params: {order: smallest}}
            """);
        JsonNode simulated = json("run tie.yaml");

        try (Running gcd = start("serve gcd --port 0")) {
            String member = "bully 0.0.0.0:" + gcd.port()
                    + " --order smallest --answer-within 5min --coordinator-within 10min --identity ";
            try (Running winner = start("live " + member + "9,2000000")) {
                winner.prints("p1 at 127.0.0.1:", "is the new coordinator");
                for (JsonNode report : List.of(simulated, liveUntil("AcceptedLeader", "p.rec", member + "9,3000000"))) {
                    assertEquals(
                            List.of("2000000", "3000000"), report.get("group").findValuesAsString("suId"));
                    assertEquals(List.of("leads", ""), report.get("group").findValuesAsString("state"));
                    assertTrue(report.get("answer").toString().contains("smaller SU id than p1"), report::toString);
                }
            }
        }
    }
}
