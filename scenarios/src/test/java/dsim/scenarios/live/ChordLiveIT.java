package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Collections2;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.Resources;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.Dialect;
import dsim.algorithms.chord.protocol.WireFormat;
import dsim.codec.Transport;
import dsim.live.EndpointException;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Chord rings on real sockets of this machine, with nodes in other processes. */
class ChordLiveIT {

    private static final int KEYS = 20;

    @TempDir
    private Path directory;

    private Shell.Said run(String... arguments) {
        return Shell.in(directory).run(arguments);
    }

    private static LiveRun open(String nodes, Map<String, Integer> ports) throws EndpointException {
        LivePlan plan = LivePlan.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .live(ImmutableMap.of())
                .read("ring.yaml", "stop: {at: 5min}\nnodes: {" + nodes + "}\n"));
        for (Map.Entry<String, Integer> port : ports.entrySet()) {
            plan = plan.listening(port.getKey(), Address.of("127.0.0.1", port.getValue()));
        }
        return LiveRun.open(plan, AlgorithmRegistry.ofClassPath(), Optional.empty(), "test");
    }

    /** The first line with these words. The program goes on. */
    private static String await(BufferedReader out, String words) throws IOException {
        String line = out.readLine();
        while (line != null && !line.contains(words)) {
            line = out.readLine();
        }
        return String.valueOf(line);
    }

    /** Repeated, since a warm program reads and kills within milliseconds after the values were stored. */
    @RepeatedTest(3)
    @Tag("proof")
    void answersLookupsAfterANodeIsKilled() throws Exception {
        Files.writeString(
                directory.resolve("table.csv"),
                "id,name,position,year\n"
                        + IntStream.range(0, KEYS)
                                .mapToObj(i -> "k" + i + ",name" + i + ",,1\n")
                                .collect(Collectors.joining()));
        try (LiveRun ring =
                open("n: {run: chord, count: 3, params: {transport: stream, answer-within: 1min}}", Map.of())) {
            Thread others = new Thread(() -> ring.carryOut(Optional.empty()));
            others.start();
            String node = String.valueOf(ring.addresses().get("n1"));
            Process victim = Program.process(directory, "live", "chord", "--join", node, "--answer-within", "1min");
            try (BufferedReader out = victim.inputReader(StandardCharsets.UTF_8)) {
                await(out, " has predecessor ");
                assertEquals(
                        ExitCode.OK, run("live", "chord-put", node, "table.csv").exitCode());
                for (int i = 0; i < KEYS; i++) {
                    if (i == KEYS / 3) {
                        victim.destroyForcibly().waitFor();
                    }
                    Shell.Said said = run("live", "chord-get", node, "k" + i + "1");
                    assertTrue(said.out().contains("  name" + i + "\n"), said.out() + said.err());
                }
            } finally {
                victim.destroyForcibly();
                ring.stop();
                others.join();
            }
        }
    }

    /** Free ports whose nodes have different identifiers in the dialect of fall 2024. */
    private static List<Integer> ports(int count) throws IOException {
        WireFormat format = new WireFormat(Dialect.F24, OptionalInt.empty(), Optional.empty(), Transport.Kind.STREAM);
        Map<BigInteger, Integer> ports = new LinkedHashMap<>();
        while (ports.size() < count) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                Address address = Address.of("127.0.0.1", socket.getLocalPort());
                ports.putIfAbsent(format.peer(address).id(), address.port());
            }
        }
        return List.copyOf(ports.values());
    }

    private static Collection<List<Integer>> orders() throws IOException {
        return Collections2.permutations(ports(3));
    }

    private Process program(Path program, String... arguments) throws IOException {
        return new ProcessBuilder(Stream.concat(Stream.of("python3", program.toString()), Stream.of(arguments))
                        .toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String ask(Process program, BufferedReader out, String request) throws IOException {
        program.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
        program.getOutputStream().flush();
        return out.readLine();
    }

    /** A Python node begins a ring, a node of this program joins it, and another Python node joins through that one. */
    @ParameterizedTest
    @MethodSource("orders")
    @Timeout(600)
    @Tag("proof")
    void formsARingWithTheCoursePrograms(List<Integer> ports) throws Exception {
        Path program = directory.resolve("chord_f24.py");
        Files.writeString(program, Resources.toString(getClass().getResource("chord_f24.py"), StandardCharsets.UTF_8));
        assumeTrue(hasPython());
        String list = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
        String ours = String.valueOf(ports.get(1));
        String config = "dialect: f24, answer-within: 5min, ports: [" + list + "]";

        Process first = program(program, list, String.valueOf(ports.get(0)));
        Process last = first;
        try (BufferedReader firstOut = first.inputReader(StandardCharsets.UTF_8);
                LiveRun ring = open(
                        "n: {run: chord, params: {" + config + ", join: '127.0.0.1:" + ports.get(0) + "'}}",
                        Map.of("n", ports.get(1)))) {
            await(firstOut, "joined");
            CountDownLatch joined = new CountDownLatch(1);
            ring.listener(event -> {
                if (event.subject() instanceof ChordObservation.Joined) {
                    joined.countDown();
                }
            });
            Thread member = new Thread(() -> ring.carryOut(Optional.empty()));
            member.start();
            joined.await();
            last = program(program, list, String.valueOf(ports.get(2)), ours);
            try (BufferedReader lastOut = last.inputReader(StandardCharsets.UTF_8)) {
                await(lastOut, "joined");
                Files.writeString(
                        directory.resolve("table.csv"), "id,name,position,year\na,Ann,,1\nb,Ben,,2\nc,Cem,,3\n");

                Shell.Said put = run(
                        "live",
                        "chord-put",
                        "127.0.0.1:" + ports.get(0),
                        "table.csv",
                        "--dialect",
                        "f24",
                        "--ports",
                        list);

                assertEquals(ExitCode.OK, put.exitCode(), put.out() + put.err());
                for (String key : List.of("a1 Ann", "b2 Ben", "c3 Cem")) {
                    String found = "{'name': '" + key.substring(3) + "', 'position': ''}";
                    assertEquals(found, ask(first, firstOut, "get " + key.substring(0, 2)));
                    assertEquals(found, ask(last, lastOut, "get " + key.substring(0, 2)));
                }
                for (String key : List.of("x", "y", "z")) {
                    assertEquals("None", ask(last, lastOut, "put " + key + " v" + key));
                    Shell.Said got =
                            run("live", "chord-get", "127.0.0.1:" + ours, key, "--dialect", "f24", "--ports", list);
                    assertTrue(got.out().contains("  v" + key + "\n"), got.out() + got.err());
                }
            }
            ring.stop();
            member.join();
        } finally {
            first.destroyForcibly();
            last.destroyForcibly();
        }
    }

    private static boolean hasPython() throws InterruptedException {
        try {
            return new ProcessBuilder("python3", "-c", "").start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
