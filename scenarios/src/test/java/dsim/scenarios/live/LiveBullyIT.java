package dsim.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ObjectArrays;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member of lab 2 against a GCD that says what the published one said, byte for byte. */
class LiveBullyIT {

    /** {@code ('JOIN', ((20, 1234567), ('127.0.0.1', port)))} up to the port, and after it. */
    private static final String JOIN =
            "80049526000000000000008c044a4f494e944b144a87d6120086948c093132372e302e302e31944d";

    private static final String JOIN_END = "8694869486942e";

    private static final int PORT_BYTES = 2;

    @TempDir
    private Path directory;

    private final ExecutorService servers = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        servers.shutdownNow();
    }

    private static ServerSocket port() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private Future<String> answers(ServerSocket port, String answer) {
        return servers.submit(() -> {
            try (Socket client = port.accept()) {
                byte[] asked = client.getInputStream().readNBytes((JOIN.length() + JOIN_END.length()) / 2 + PORT_BYTES);
                client.getOutputStream().write(HexFormat.of().parseHex(answer));
                return HexFormat.of().formatHex(asked);
            }
        });
    }

    private static String[] member(int gcdPort, String identity, String... more) {
        String line = "live bully --gcd 127.0.0.1:%d --identity %s --answer-within 5min --coordinator-within 10min";
        return ObjectArrays.concat(
                String.format(Locale.ROOT, line, gcdPort, identity).split(" ", -1), more, String.class);
    }

    @Test
    void joinsLikeThePythonPeerAndLeadsAlone() throws Exception {
        try (ServerSocket gcd = port()) {
            Future<String> asked =
                    answers(gcd, "8004951e000000000000007d944b144a87d6120086948c093132372e302e302e31944d51c38694732e");

            Shell.Said said =
                    Shell.in(directory).runUntil("p1 is the new coordinator", member(gcd.getLocalPort(), "20,1234567"));

            assertTrue(asked.get().startsWith(JOIN) && asked.get().endsWith(JOIN_END), asked.get());
            assertEquals(ExitCode.OK, said.exitCode(), said.err());
        }
    }

    @Test
    void endsItsElectionWhenItFollowsAnotherProgram() {
        String[] namesTheLeader = {"--set", "announcing=leader"};
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0");
                Running leader = shell.start(member(gcd.port(), "300,3000000", namesTheLeader))) {
            leader.prints("is the new coordinator");

            Shell.Said said;
            try (Running weakest = shell.start(member(gcd.port(), "350,3500000"))) {
                weakest.prints("follows 300/3000000");
                said = shell.runUntil("follows 300/3000000", member(gcd.port(), "320,1234567"));
            }

            said.assertSays(
                    ExitCode.OK,
                    " 300/3000000 1 (ELECTION 1)",
                    "(leaderless 1, agreed 1, elections 1, restarted 0)",
                    "At the end, the leader is 300/3000000, a member of another program; in this run, the fewest days win.");
            assertTrue(said.out().matches("(?s).*\\nTimeline\\n[^\\n]*\\n[ 0-9.]+ 300/3000000\\n.*"), said.out());
            assertFalse(said.out().contains("PASS") || said.out().contains("ELECTION to 127.0.0.1"), said.out());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "f22, --seed, 1, fewest",
        "f22, --dialect, any, fewest",
        "f22, --dialect, f22, most",
        "f22, --order, largest, most",
        "f24, --seed, 1, most",
        "f25, --set, join-verb=HOWDY, most",
        "f25, --order, smallest, fewest"
    })
    void letsTheFewestDaysWinUnlessItKnowsTheHandout(String dialect, String option, String value, String winner) {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0", "--dialect", dialect)) {
            shell.runUntil("p1 is the new coordinator", member(gcd.port(), "20,1234567", option, value))
                    .assertSays(ExitCode.OK, "the " + winner + " days win");
        }
    }

    @ParameterizedTest
    @CsvSource({"--seed, 1, smallest", "--dialect, f25, largest", "--order, largest, largest"})
    void meetsBotsWithTheSameDefaultOrder(String option, String value, String order) throws IOException {
        String serve = "serve gcd --port 0 --bots 1 --record gcd.rec " + option + " " + value;

        Shell.in(directory).runUntil(" registers ", serve.split(" ", -1));

        assertThat(Files.readString(directory.resolve("gcd.rec"))).contains("order: " + order);
    }

    @ParameterizedTest
    @CsvSource({
        "largest, 10, follows 199/2222222, 199/2222222",
        "largest, 300, is the new coordinator, 300/3333333",
        "smallest, 10, is the new coordinator, 10/3333333",
        "smallest, 300, follows 199/2222222, 199/2222222"
    })
    @Tag("proof")
    void adoptsTheOrderOfItsGroup(String order, int days, String event, String leader) {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0");
                Running other = shell.start(member(gcd.port(), "199,2222222", "--order", order))) {
            other.prints("is the new coordinator");

            shell.runUntil(event, member(gcd.port(), days + ",3333333", "--record", "a.rec"))
                    .assertSays(ExitCode.OK, "taken its order from the group");
        }

        shell.run("replay", "a.rec", "--json").assertSays(ExitCode.OK, "\"leader\": \"" + leader + "\"");
        assertThat(shell.run("export", "a.rec", "--format", "scenario").out())
                .contains("order: " + order)
                .doesNotContain("group-order");
    }

    @ParameterizedTest
    @CsvSource({"10, --order, smallest, largest", "300, --order, smallest, largest", "300, --dialect, f22, smallest"})
    void isVacuousIfItsFixedOrderIsNotThatOfItsGroup(int days, String option, String value, String order) {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0");
                Running other = shell.start(member(gcd.port(), "199,2222222", "--order", order))) {
            other.prints("is the new coordinator");

            Shell.Said said =
                    shell.runUntil("The group disagrees", member(gcd.port(), days + ",3333333", option, value));

            said.assertSays(5, "--order " + order);
            assertThat(said.out()).doesNotContain("wins with");
        }
    }

    @Test
    void isVacuousIfItEndsBeforeItKnowsTheOrder() throws Exception {
        try (ServerSocket gcd = port();
                ServerSocket silent = port()) {
            // {(49, 1111111): ('127.0.0.1', port)}
            answers(
                    gcd,
                    "80047d944b314a47f4100086948c093132372e302e302e31944d"
                            + HexFormat.of().toHexDigits(Short.reverseBytes((short) silent.getLocalPort()))
                            + "8694732e");

            Shell.in(directory)
                    .runUntil("p1 asks 49/1111111", member(gcd.getLocalPort(), "20,1234567"))
                    .assertSays(5, "before p1 knew the order");
        }
    }

    @Test
    void isVacuousIfAMemberHasTheOppositeOrder() {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0");
                Running own =
                        shell.start(member(gcd.port(), "20,1234567", "--dialect", "f23", "--order", "smallest"))) {
            own.prints("is the new coordinator");
            try (Running other = shell.start(member(gcd.port(), "300,3000000", "--dialect", "f23"))) {
                other.prints("is the new coordinator");

                own.prints("The group disagrees")
                        .stop()
                        .assertSays(5, "300/3000000 lets the most days win", "--order largest");
            }
        }
    }

    /** In this dialect, a winner sends its announcement in two formats. */
    @Test
    void namesEachReceiverButNoSeed() {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0", "--dialect", "f24");
                Running other = shell.start(member(gcd.port(), "20,1234567", "--dialect", "f24"))) {
            other.prints("is the new coordinator");

            Shell.Said said = shell.runUntil(
                    "sends COORDINATOR",
                    member(gcd.port(), "300,3000000", "--dialect", "f24", "--seed", "987654321", "--brief"));

            assertThat(said.out()).contains("sends COORDINATOR to 20/1234567\n").doesNotContain("987654321");
        }
    }

    @Test
    void hasNoResultIfTheGcdRejectsIt() throws Exception {
        try (ServerSocket gcd = port()) {
            answers(gcd, "8004951d000000000000008c19556e6578706563746564206d6573736167653a2048454c4c4f942e");

            Shell.Said said = Shell.in(directory).run(member(gcd.getLocalPort(), "20,1234567"));

            assertEquals(ExitCode.UNREACHABLE, said.exitCode());
            assertTrue(said.out().contains("  NO RESULT  ") && !said.out().contains("serve gcd"), said.out());
            assertTrue(said.complaints().contains("try another --dialect"), said.err());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"f24", "f25"})
    void findsTheDialectAndRecordsOnlyThatAttempt(String dialect) throws IOException {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0", "--dialect", dialect)) {
            Shell.Said said = shell.runUntil(
                    "p1 is the new coordinator",
                    member(gcd.port(), "20,1234567", "--record", "a.rec", "--log-file", "a.log"));

            said.assertSays(ExitCode.OK, "--dialect " + dialect);
            List<String> addresses = said.out()
                    .lines()
                    .filter(line -> line.startsWith("  p1 at "))
                    .toList();
            assertEquals(1, addresses.size(), said.out());
            gcd.prints("20/1234567" + addresses.get(0).substring("  p1".length()));
            Shell.Said replay = shell.run("replay", "a.rec", "--narrate");
            replay.assertSays(ExitCode.OK, "p1 is the new coordinator");
            assertFalse(replay.out().contains("Unexpected"), replay.out());
            List<String> log = Files.readAllLines(directory.resolve("a.log"));
            assertTrue(log.get(0).contains("p1 has joined"), log.toString());
        }
    }

    @Test
    void printsOneDocumentIfTheGcdRefusesEveryDialect() throws BrokenRecordException {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0", "--set", "join-verb=COMMENCE")) {
            Shell.Said said = shell.run(member(gcd.port(), "20,1234567", "--json"));

            assertEquals("unreachable", JsonReader.object(said.out()).get("verdict"));
            assertEquals(
                    1,
                    said.err().lines().filter(line -> line.contains("p1 at ")).count(),
                    said.err());
            assertTrue(said.complaints().contains("Unexpected message: HOWDY"), said.err());
        }
    }

    @ParameterizedTest
    @CsvSource({"--dialect, f22", "--set, dialect=f22", "--set, join-verb=JOIN"})
    void keepsTheWordToJoinThatTheUserHasChosen(String option, String value) {
        Shell shell = Shell.in(directory);
        try (Running gcd = shell.start("serve", "gcd", "--port", "0", "--dialect", "f24")) {
            Shell.Said said = shell.run(member(gcd.port(), "20,1234567", option, value));

            said.assertSays(ExitCode.UNREACHABLE, "Unexpected message: JOIN");
        }
    }

    @Tag("proof")
    @Test
    void isNoPassIfCtrlCEndsItWithoutAGcd() throws Exception {
        Process process = Program.process(directory, member(1, "20,1234567"));
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            assertTrue(out.lines().anyMatch(line -> line.contains("cannot reach")));

            Program.signal(process, "INT");

            String report = out.lines().collect(Collectors.joining("\n"));
            assertTrue(report.contains("UNREACHABLE"), report);
            assertFalse(report.contains("PASS"), report);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void isRegisteredAsABotWithItsRealAddress() {
        Shell.Said said = Shell.in(directory).runUntil(" registers ", "serve", "gcd", "--port", "0", "--bots", "1");

        Matcher bot = Pattern.compile("bot1( at 127\\.0\\.0\\.1:[0-9]+)").matcher(said.out());
        assertTrue(bot.find(), said.out());
        assertTrue(
                said.out().lines().anyMatch(line -> line.contains(" registers ") && line.contains(bot.group(1))),
                said.out());
    }

    @Test
    void isUnreachableWithoutAGcd() throws Exception {
        ServerSocket gone = port();
        gone.close();

        Shell.Said said =
                Shell.in(directory).run(member(gone.getLocalPort(), "20,1234567", "--for", "100ms", "--json"));

        assertEquals(ExitCode.UNREACHABLE, said.exitCode());
        assertTrue(said.out().contains("\"verdict\": \"unreachable\""), said.out());
    }
}
