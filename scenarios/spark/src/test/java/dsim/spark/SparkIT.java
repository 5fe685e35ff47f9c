package dsim.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithm.AlgorithmProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master and two workers on the loopback interface. All programs are processes of their own, started from the built jars. */
class SparkIT {

    /** A copy of dsim.jar, because the module "browser" may replace the original while these tests run. */
    private static final Path PROGRAM =
            Path.of("../target/dsim-on-spark.jar").toAbsolutePath().normalize();

    private static final Path SPARK = PROGRAM.resolveSibling("spark");
    private static final Pattern MASTER = Pattern.compile(".*Starting Spark master at (spark://\\S+)");
    private static final Pattern REGISTERED = Pattern.compile(".*Successfully registered with master.*");

    /** All JVMs of these tests end before the optimizing compiler pays off. */
    private static final List<String> JVM_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private static final String SCENARIO = """
            question: How often does a dice break?
            stop: {at: 1s}
            network: {latency: 1ms}
            nodes: {d: {run: dice, count: 4}}
            """;

    @TempDir
    private Path directory;

    private final List<Process> daemons = new ArrayList<>();

    @BeforeAll
    static void copyProgram() throws IOException {
        Files.copy(PROGRAM.resolveSibling("dsim.jar"), PROGRAM, StandardCopyOption.REPLACE_EXISTING);
    }

    @AfterAll
    static void deleteProgram() throws IOException {
        Files.delete(PROGRAM);
    }

    @BeforeEach
    void packAlgorithm() throws IOException {
        try (OutputStream file = Files.newOutputStream(directory.resolve("dice.jar"));
                ZipOutputStream jar = new ZipOutputStream(file)) {
            for (Class<?> type : Dice.class.getNestMembers()) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new ZipEntry(name));
                try (InputStream bytes = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
                    bytes.transferTo(jar);
                }
            }
            jar.putNextEntry(new ZipEntry("META-INF/services/" + AlgorithmProvider.class.getName()));
            jar.write(Dice.class.getName().getBytes(StandardCharsets.UTF_8));
        }
    }

    @AfterEach
    void stopCluster() {
        daemons.stream()
                .flatMap(daemon -> Stream.concat(daemon.descendants(), Stream.of(daemon.toHandle())))
                .forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void givesTheBytesOfALocalSweepEvenIfAWorkerIsKilled() throws IOException, InterruptedException {
        String master = daemon(MASTER, "master.Master").group(1);
        daemon(REGISTERED, "worker.Worker", "--cores", "1", "--memory", "1g", "--work-dir", "one", master);
        daemon(REGISTERED, "worker.Worker", "--cores", "1", "--memory", "1g", "--work-dir", "two", master);
        String longRuns = "--set=stop.at=10s"; // so that the worker is still busy when it is killed
        Process here = sweep("here", longRuns);
        String expected = text(here);

        Process there = sweep("there", longRuns, "--on", master);
        Path journal = directory.resolve("there/dsim-sweeps/dice.jsonl"); // it grows with each finished run
        while (Files.notExists(journal) || Files.readAllLines(journal).size() <= 40) {
            assertFalse(there.waitFor(5, TimeUnit.MILLISECONDS), "the sweep has ended");
        }
        Process worker = daemons.get(1);
        worker.descendants().forEach(ProcessHandle::destroyForcibly); // its executor
        worker.destroyForcibly();

        assertEquals(expected, text(there));
        assertEquals(1, here.waitFor());
        assertEquals(1, there.waitFor());
        assertTrue(expected.contains("no-actor-throws"), expected);
        assertEquals(
                Files.readString(directory.resolve("here/runs.csv")),
                Files.readString(directory.resolve("there/runs.csv")));
    }

    /** The application starts without an executor, and with a standby master that is down. */
    @Test
    void usesAWorkerThatJoinsLateUnderDynamicAllocation() throws IOException, InterruptedException {
        String master = daemon(MASTER, "master.Master").group(1);
        Path events = Files.createDirectory(directory.resolve("events"));
        Files.writeString(
                directory.resolve("spark-defaults.conf"),
                "spark.dynamicAllocation.enabled true\nspark.executor.cores 1\nspark.eventLog.enabled true\nspark.eventLog.dir "
                        + events.toUri());

        Process there = sweep("there", "--on", master.replace("//", "//127.0.0.1:1,"));
        assertTrue(there.errorReader(StandardCharsets.UTF_8).lines().anyMatch(line -> line.contains("waiting for")));
        daemon(REGISTERED, "worker.Worker", "--cores", "1", "--memory", "1g", "--work-dir", "late", master);

        assertEquals(text(sweep("here")), text(there));
        assertEquals(1, there.waitFor());
        try (Stream<Path> logs = Files.list(events)) {
            assertEquals(1, logs.count(), "the configuration was used");
        }
    }

    @Test
    void passesOtherMasterUrlsToSpark() throws IOException {
        assertEquals(text(sweep("here")), text(sweep("there", "--on", "local[2]")));
    }

    /** These nodes never replace a crashed leader, which only the runs without the storm can show. */
    @Test
    void judgesThePlanOfEachSeedAsOnThisMachine() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("s.yaml"), """
                stop: {at: 40s}
                nodes: {p: {run: bully, count: 4, params: {probe-every: never}}}
                faults: [{at: 5s, for: 15s, crash: leader}]
                chaos: {storm: true}
                expect: [{eventually: leader-agreed, within: 6s, after: crash}]
                """);
        List<String> sweep = new ArrayList<>(List.of("sweep", "s.yaml", "--seeds", "1..3", "--fresh", "--json"));
        String expected = text(dsim(".", sweep));
        sweep.addAll(List.of("--on", "local[2]"));

        Process there = dsim(".", sweep);

        assertEquals(expected, text(there));
        assertEquals(1, there.waitFor());
        assertTrue(expected.contains("withoutRandomFaults"), expected);
    }

    @Test
    void huntsInTheJavaLabAsOnThisMachine() throws IOException, InterruptedException {
        String master = daemon(MASTER, "master.Master").group(1);
        daemon(REGISTERED, "worker.Worker", "--cores", "1", "--memory", "1g", "--work-dir", "one", master);
        daemon(REGISTERED, "worker.Worker", "--cores", "1", "--memory", "1g", "--work-dir", "two", master);
        assertEquals(0, dsim(".", List.of("new", "java", "lab")).waitFor());
        List<String> hunt = new ArrayList<>(List.of("hunt", "lab/chaos.yaml", "--seeds", "1..2", "--no-shrink"));
        Process here = dsim(".", hunt);
        String expected = text(here);

        hunt.addAll(List.of("--on", master));
        Process there = dsim(".", hunt);

        // The suggested next hunt stays on the cluster.
        assertEquals(expected.replace("--no-shrink", "--no-shrink --on " + master), text(there));
        assertEquals(here.waitFor(), there.waitFor());
        assertTrue(expected.contains("2 seeds (1..2)"), expected);
    }

    private Process sweep(String folder, String... options) throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve(folder)).resolve("dice.yaml"), SCENARIO);
        List<String> command = new ArrayList<>(List.of("--algorithms", "../dice.jar", "sweep", "dice.yaml"));
        command.addAll(List.of("--seeds", "1..400", "--csv", "runs.csv"));
        command.addAll(List.of(options));
        return dsim(folder, command);
    }

    private Process dsim(String folder, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "-Dspark.executor.memory=512m",
                "-Dspark.executor.extraJavaOptions=" + String.join(" ", JVM_OPTIONS),
                "-jar",
                PROGRAM.toString()));
        command.addAll(arguments);
        ProcessBuilder builder =
                java(command).directory(directory.resolve(folder).toFile());
        builder.environment().put("SPARK_CONF_DIR", directory.toString());
        builder.environment().put("SPARK_LOCAL_IP", "127.0.0.1");
        return builder.start();
    }

    private static String text(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Starts a part of Spark at any free port, and waits for a line of its log. */
    private Matcher daemon(Pattern ready, String type, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("-cp", SPARK.resolve("jars") + "/*"));
        command.add("-Dspark.master.rest.enabled=false");
        command.add("org.apache.spark.deploy." + type);
        command.addAll(List.of("--host", "127.0.0.1", "--port", "0", "--webui-port", "0"));
        command.addAll(List.of(options));
        ProcessBuilder builder = java(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("SPARK_HOME", SPARK.toString());
        builder.environment().put("SPARK_SCALA_VERSION", "2.13");
        builder.environment().put("SPARK_LOCAL_IP", "127.0.0.1");
        Process process = builder.start();
        daemons.add(process);
        BufferedReader log = process.inputReader(StandardCharsets.UTF_8);
        List<String> lines = new ArrayList<>();
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            lines.add(line);
            Matcher matcher = ready.matcher(line);
            if (matcher.matches()) {
                new Thread(() -> log.lines().forEach(rest -> {})).start(); // a full pipe would block it
                return matcher;
            }
        }
        throw new AssertionError(type + " has ended: " + lines.stream().collect(Collectors.joining("\n")));
    }

    private static ProcessBuilder java(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(JVM_OPTIONS);
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }
}
