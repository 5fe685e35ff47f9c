package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The oracle of each exported scenario is the live run that it models. */
@Tag("proof")
class ScenarioExportIT {

    @TempDir
    Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    private Running start(String line) {
        return Shell.in(directory).start(line.split(" ", -1));
    }

    private JsonNode json(String line) {
        return JsonMapper.shared().readTree(dsim(line + " --json").out());
    }

    /** What a pattern captures in a text, without immediate repetitions. */
    private static List<String> found(String pattern, String text) {
        List<String> all = new ArrayList<>();
        Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .forEach(each -> {
                    if (all.isEmpty() || !all.get(all.size() - 1).equals(each)) {
                        all.add(each);
                    }
                });
        return all;
    }

    /** A follower waits for --answer-within before it probes, so this timeout cannot be minutes. */
    @Test
    void modelsAGroupWhoseLeaderIsKilled() throws IOException {
        try (Running gcd = start("serve gcd --port 0")) {
            String member = "live bully 127.0.0.1:" + gcd.port()
                    + " --answer-within 10s --coordinator-within 20s --probe-after 100ms --identity ";
            try (Program leader = Program.dsim(directory, (member + "300,3000000").split(" ", -1))) {
                leader.prints("new coordinator");
                try (Running recorded = start(member + "20,1234567 --record group.rec")) {
                    recorded.prints("follows 300/3000000");
                    leader.kill();
                    recorded.prints("20/1234567 is the new coordinator");
                }
            }
        }

        dsim("export group.rec --format scenario --out model.yaml").assertSays(0);

        Shell.Said run = dsim("run model.yaml --narrate");
        run.assertSays(0, "p1 follows 300/3000000", "300/3000000 crashes");
        assertEquals(List.of("300/3000000", "20/1234567"), found("(\\S+) is the new coordinator", run.out()));
        dsim("replay group.rec").assertSays(0, "Leader at the end", "received");
        dsim("hunt group.rec").assertSays(2, "export group.rec --format scenario");
    }

    @Test
    void modelsAFeedWithTheSameCycles() throws IOException {
        Files.writeString(directory.resolve("q.csv"), "EUR,USD,1.1\nGBP,USD,1.25\nEUR,GBP,0.9\n0.3,EUR,GBP,0.88\n");
        try (Running feed = start("serve pricefeed --port 0 --script q.csv");
                Running detector = start("live arbitrage 127.0.0.1:" + feed.port()
                        + " --tolerance 1e-6 --max-age 1h --silence-after 5min --record feed.rec")) {
            detector.prints("reports the end").records(directory.resolve("feed.rec"), "CycleEnded");
            assertFalse(json("replay feed.rec").path("opportunities").isEmpty());
        }

        dsim("export feed.rec --format scenario --out model.yaml").assertSays(0);

        assertEquals(
                List.of("USD → EUR → GBP → USD"),
                found("finds (.*), factor", dsim("run model.yaml --narrate").out()));
    }

    @Test
    void leavesOutChecksThatWaitForAFault() {
        JsonNode live = json("live run bully-leader-crash --for 10ms --record run.rec");

        assertTrue(live.get("unchecked").asString().contains("after: crash"), live.toString());
        dsim("export run.rec --format scenario --out model.yaml").assertSays(0);
        dsim("check model.yaml").assertSays(0);
    }

    @Test
    void refusesWithTheReason() {
        dsim("serve gcd --port 0 --for 50ms --record gcd.rec");

        dsim("export gcd.rec --format scenario").assertSays(2, "no model", "'gcd'");
        dsim("export bully-leader-crash --format scenario").assertSays(2, "--record");
    }
}
