package dsim.scenarios.live.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Addresses;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Each process of a lab begins its answer with its own result, also after a restart. A thread stands for each process.
class LocalResultsIT {

    @TempDir
    private Path directory;

    @BeforeEach
    void writeAScenario() throws IOException {
        Files.writeString(
                directory.resolve("files.yaml"),
                "{stop: {at: 1h}, nodes: {server: {run: file-transfer, params: {size: 1MiB}}, client: {run: file-transfer, params: {size: 1MiB}}}}");
    }

    private Running start(String nodes, String scenario) {
        return Shell.in(directory).start(Addresses.only(nodes, scenario));
    }

    private static void assertBegins(String expected, Shell.Said said) {
        said.assertSays(ExitCode.OK);
        JsonNode report = JsonMapper.shared().readTree(said.out());
        String first = report.required("answer").get(0).asString();
        assertTrue(first.matches(expected + ".*"), first);
        assertEquals("pass", report.required("verdict").asString());
        assertEquals(0, report.path("warnings").size(), said.out());
    }

    @ParameterizedTest
    @Tag("proof")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ring-process-five-starts --nodes 3 --answer-within 5min --coordinator-within 10min | p2,p3 | p1 | receives Coordinator | p1 follows p3 | p2 follows p3
        uppercase-datagram-lost --answer-within 5min | server | lucky,unlucky | (?s)Answered.*Answered | unlucky got the answer 'FIRST' | server has answered 4 requests
        cristian-lab --answer-within 5min --every 1h | server | phone | Corrected | phone has corrected its clock by -1[12][90][.] | server has not changed its clock. It has answered 16 requests
        arbitrage-bellman-ford | feed | detector | CycleFound | detector found the profitable cycle USD → EUR → GBP → USD | feed has published 6 quotes
        gcd-greetings --answer-within 5min --gcd-within 5min | g,m1,m2,late,silent,dead | client | (?s)^(?=.*MemberUnreachable)(.*?MemberAnswered){3} | client got a list of 5 members.*Happy to meet you | m1 has answered . greeting
        gossip-lab --nodes 2 --answer-within 5min --liveness-every never | seed1,seed2,seed3,peer1 | peer2 | (?s)^(?=.*NeighboursAdded).*Joined | peer2 has 1 neighbour: peer1 | seed. lists . peer
        chord-lab --nodes 2 --stabilise-every 50ms..100ms | n1 | n2 | Linked.{1,40}predecessor=Optional.[0-9] | n2 has the id [0-9]+, the successor n1 and the predecessor n1 | n1 has the id
        files.yaml | server | client | observes Completed | client has ([0-9]+) of \\1 pieces | server .* downloaded 0 pieces and uploaded 2,097,152 bytes
        """)
    void tellTheSameAfterARestart(
            String lab, String lasting, String own, String end, String ownResult, String otherResult)
            throws IOException {
        Addresses.write(directory, (lasting + "," + own).split(",", -1));
        try (Running others = start(lasting, lab + " --json --record others.rec")) {
            others.port();
            if (lab.startsWith("gossip")) { // peers that join at the same time may miss each other
                others.records(directory.resolve("others.rec"), "Joined");
            }
            for (String recording : List.of("first.rec", "second.rec")) {
                try (Running process = start(own, lab + " --as-planned --json --record " + recording)) {
                    assertBegins(
                            ownResult,
                            process.records(directory.resolve(recording), end).stop());
                }
                assertBegins(ownResult, Shell.in(directory).run("replay", recording, "--json"));
            }
            assertBegins(otherResult, others.stop());
        }
    }

    @ParameterizedTest
    @Tag("proof")
    @CsvSource(delimiter = '|', textBlock = """
        cristian-lab --every 1h | server | phone | NoEstimate | Corrected | phone has corrected its clock by [-+]?[0-9.]+ s
        gcd-greetings | g,m1,m2,late,silent,dead | client | GcdUnreachable | ListReceived | client got a list of 5 members
        arbitrage-bellman-ford --silence-after 1h | feed | detector | SubscriptionSent | CycleFound | detector found the profitable cycle
        bitcoin-lab --height 5 --answer-within 5min | peer | client | PeerFailed | Fetched | client fetched block 5,
        files.yaml | server | client | disconnected from | observes Completed | client has ([0-9]+) of \\1 pieces
        """)
    void letAClientStartBeforeItsServer(
            String lab, String servers, String own, String attempt, String end, String result) throws IOException {
        Addresses.write(directory, (servers + "," + own).split(",", -1));
        Path recording = directory.resolve("early.rec");
        try (Running client = start(own, lab + " --json --record early.rec").records(recording, attempt);
                Running server = start(servers, lab)) {
            server.port();

            assertBegins(result, client.records(recording, end).stop());
        }
        assertBegins(result, Shell.in(directory).run("replay", "early.rec", "--json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully-leader-crash", "ring-process-five-starts"})
    void nameTheOtherOrderOnceAndDoNotSayPass(String lab) throws IOException {
        Addresses.write(directory, "p1", "p2");
        try (Running usual = start("p2", lab + " --nodes 2");
                Running odd = start("p1", lab + " --nodes 2 --order smallest")) {
            odd.prints("p2 ranks", "--order largest");
            Shell.Said said = usual.prints("p1 ranks", "--order smallest").stop();

            said.assertSays(ExitCode.OK, "DONE");
            assertFalse(said.out().contains("PASS"), said.out());
            assertEquals(
                    1,
                    said.err().lines().filter(line -> line.contains("p1 ranks")).count());
        }
    }

    @Test
    @Tag("proof")
    void callTheSilenceBeforeAnElectionNormal() throws IOException {
        Addresses.write(directory, "p1", "p2", "p3");
        try (Running node = start("p2", "ring-process-five-starts --nodes 3")) {
            node.prints("That is normal while")
                    .stop()
                    .assertSays(ExitCode.UNREACHABLE, "p2 knows no leader", "That is normal until");
        }
    }

    @Test
    void letASlaveFindALateOrRestartedMaster() throws IOException {
        Files.writeString(
                directory.resolve("b.yaml"),
                "{stop: {at: 1h}, nodes: {master: {run: berkeley-master, params: {every: 200ms}}, s: {run: berkeley-slave, params: {every: 200ms, offset: 1h}}}}");
        Addresses.write(directory, "master", "s");
        try (Running slave = start("s", "b.yaml --json --record s.rec")) {
            slave.records(directory.resolve("s.rec"), "MasterDisconnected");
            for (String recording : List.of("first.rec", "second.rec")) {
                try (Running master = start("master", "b.yaml --json --record " + recording)) {
                    slave.records(directory.resolve("s.rec"), "Corrected");
                    assertBegins(
                            "master has corrected its clock by [+]",
                            master.records(directory.resolve(recording), "Corrected")
                                    .stop());
                }
            }
            assertBegins("s has corrected its clock by -", slave.stop());
        }
    }

    @Test
    void doNotBlameTheOrderForOtherIdentities() throws IOException {
        Addresses.write(directory, "p1", "p2", "p3");
        String lab = "bully-leader-crash --nodes 3 --initial-leader none";
        try (Running usual = start("p1", lab + " --record p1.rec").records(directory.resolve("p1.rec"), "Joined");
                Running second = start("p2", lab);
                Running odd = start("p3", lab + " --set nodes.p.identity=[11,12,10]")) {
            second.port();
            odd.port();
            String report = usual.prints("hears from p2", "p3 uses an unknown identity")
                    .stop()
                    .out();

            assertTrue(report.contains("p3 uses an unknown identity"), report);
            assertFalse(report.contains("--order"), report);
        }
    }

    @Test
    void stillWarnOfARestartOfRaft() throws IOException {
        Addresses.write(directory, "n1", "n2", "n3");
        try (Running node = start("n1", "raft-leader-crash --nodes 3")) {
            node.prints("can break").stop().assertSays(ExitCode.UNREACHABLE);
        }
    }
}
