package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.lab.LabObservation.GossipReceived;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.trace.TraceEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeds and peers of this program in one network with Python programs that behave as published ones do. */
@Tag("proof")
class GossipLabIT {

    private static final int PATIENCE_SECONDS = 300;
    private static final int MESSAGES = 1000;

    @TempDir
    private Path directory;

    private final List<Program> programs = new ArrayList<>();

    /** A running Python program. Its first line is its address. */
    private record Program(Process process, BufferedReader out, String address) {

        /** Reads until a line of a certain form. */
        String await(Predicate<String> form) throws IOException {
            String line = out.readLine();
            while (line != null && !form.test(line)) {
                line = out.readLine();
            }
            return Objects.requireNonNull(line, "the program has ended");
        }
    }

    @BeforeEach
    void copyProgram() throws IOException {
        try (InputStream program = Objects.requireNonNull(GossipLabIT.class.getResourceAsStream("gossip_program.py"))) {
            Files.copy(program, directory.resolve("program.py"));
        }
        assumeTrue(isPythonHere(), "python3 is missing");
    }

    private static boolean isPythonHere() {
        try {
            return new ProcessBuilder("python3", "-c", "import sys; sys.exit(sys.version_info < (3, 8))")
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException missing) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Program start(String... arguments) throws IOException {
        Process process = new ProcessBuilder(Stream.concat(
                                Stream.of(
                                        "python3",
                                        directory.resolve("program.py").toString()),
                                Stream.of(arguments))
                        .toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
        Program program = new Program(process, out, Objects.requireNonNull(out.readLine(), "no address"));
        programs.add(program);
        return program;
    }

    @AfterEach
    void stopPrograms() {
        programs.forEach(program -> program.process().destroyForcibly());
    }

    /** Own peers have names, or send no port and count from 1. */
    private static boolean isFromPython(GossipReceived gossip) {
        Address origin = gossip.rumour().origin().address();
        return origin.host().startsWith("127.")
                && (origin.port() > 0 || gossip.rumour().number() > MESSAGES);
    }

    /** The time stamp in the text of a gossip message, in seconds. */
    private static double time(String line) {
        return Double.parseDouble(line.substring("gossip ".length(), line.indexOf(':')));
    }

    /** Gossip crosses over in both directions, and a peer that is killed is reported by others, which go on. Our peers allow many misses, so that they report no slow one. */
    @ParameterizedTest
    @CsvSource({"handout, joined", "ping, ping", "json, json", "framed-json, framed"})
    void joinsPeersOfOtherImplementations(String dialect, String family) throws Exception {
        ImmutableList<Program> seeds = ImmutableList.of(start("seed", family), start("seed", family));
        String others = seeds.stream().map(seed -> "'" + seed.address() + "'").collect(Collectors.joining(", "));
        String scenario = """
            stop: {at: 5min}
            nodes:
              seed: {run: gossip-lab-seed, params: {dialect: %s}}
              peer:
                run: gossip-lab-peer
                count: 2
                params: {seeds: [seed, %s], dialect: %s, attach: everybody, messages: %d, gossip-every: 200ms,
                         answer-within: 700ms, liveness-every: 800ms, misses: 100}
            """.formatted(dialect, others, dialect, MESSAGES);
        try (LiveRun run = LiveRun.open(
                LivePlan.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                        .live(ImmutableMap.of())
                        .read("lab.yaml", scenario)),
                AlgorithmRegistry.ofClassPath(),
                Optional.empty(),
                "test")) {
            String[] all = Stream.concat(
                            Stream.of(
                                    "peer",
                                    family,
                                    "0.3",
                                    run.addresses().get("seed").toString()),
                            seeds.stream().map(Program::address))
                    .toArray(String[]::new);
            CountDownLatch joined = new CountDownLatch(2);
            CountDownLatch answered = new CountDownLatch(1);
            CountDownLatch heard = new CountDownLatch(1);
            CountDownLatch removed = new CountDownLatch(1);
            run.listener(event -> {
                if (event.subject() instanceof GossipReceived gossip && isFromPython(gossip)) {
                    heard.countDown();
                } else if (event.subject() instanceof Removed) {
                    removed.countDown();
                } else if (event.subject() instanceof GossipObservation.Joined) {
                    joined.countDown();
                } else if (event.kind() == TraceEvent.Kind.DELIVER
                        && event.subject() instanceof LabMessage.LivenessReply
                        && event.peer().host().startsWith("127.")) {
                    answered.countDown();
                }
            });
            Thread elsewhere = new Thread(() -> run.carryOut(Optional.of(Duration.ofSeconds(PATIENCE_SECONDS))));
            elsewhere.start();
            assertTrue(joined.await(PATIENCE_SECONDS, TimeUnit.SECONDS), "our peers have not joined");
            Program victim = start(all);
            for (int i = 0; i < seeds.size() + 1; i++) {
                victim.await(line -> line.startsWith("list "));
            }
            Program survivor = start(all); // connects to the first one, and so can report it in every dialect
            survivor.await(line -> line.startsWith("gossip "));

            assertTrue(heard.await(PATIENCE_SECONDS, TimeUnit.SECONDS), "no gossip from the Python peers");
            victim.await(line -> line.startsWith("gossip "));
            assertTrue(answered.await(PATIENCE_SECONDS, TimeUnit.SECONDS), "no Python peer says that it is alive");
            victim.process().destroyForcibly().waitFor();

            assertTrue(removed.await(PATIENCE_SECONDS, TimeUnit.SECONDS), "nobody has reported the dead peer");
            assertEquals("removed " + victim.address(), seeds.get(0).await(line -> line.startsWith("removed ")));
            double now = System.currentTimeMillis() / 1000.0;
            survivor.await(line -> line.startsWith("gossip 1") && time(line) > now);
            run.stop();
            elsewhere.join();
        }
    }
}
