package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.RunPlan;
import dsim.scenarios.run.record.RunRecord;
import dsim.scenarios.run.text.EventText;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.trace.EventWindow;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The same scenarios in another JVM. A difference is narrowed down by the marks of the digests, and then shown by the first
 * event that differs.
 *
 * @param name what is special about it
 * @param command the program and its options
 * @param secondsMax the virtual time up to which scenarios of many nodes are compared: an interpreter takes minutes for more
 */
record OtherJvm(String name, List<String> command, int secondsMax) {

    private static final int CONTEXT = 3;

    private static final int MANY_NODES = 20;

    private static final Map<List<Object>, RunResult> RUNS_HERE = new HashMap<>();

    /**
     * Where a run here and a run there part.
     *
     * @param here the last events that are the same, then the first that is not
     * @param there likewise
     */
    record Difference(String scenario, String jvm, List<String> here, List<String> there) {

        @Override
        public String toString() {
            return scenario + " is another run on " + jvm + ".\nhere:\n  " + String.join("\n  ", here) + "\nthere:\n  "
                    + String.join("\n  ", there);
        }
    }

    /** Runs scenarios here and there, at the same time. */
    ImmutableList<Difference> differences(Path folder, List<String> scenarios) {
        CompletableFuture<List<String>> there =
                CompletableFuture.supplyAsync(() -> runThere(scenarios.stream(), folder));
        List<RunResult> here =
                scenarios.stream().map(scenario -> runHere(folder, scenario)).toList();
        ImmutableList.Builder<Difference> differences = ImmutableList.builder();
        for (int i = 0; i < scenarios.size(); i++) {
            compare(folder, scenarios.get(i), here.get(i), record(there.join().get(i)))
                    .ifPresent(differences::add);
        }
        return differences.build();
    }

    private RunResult runHere(Path folder, String scenario) {
        return RUNS_HERE.computeIfAbsent(
                List.of(scenario, secondsMax), any -> ScenarioRun.of(read(folder, scenario, secondsMax)));
    }

    private Optional<Difference> compare(Path folder, String scenario, RunResult here, RunRecord there) {
        if (here.digest().equals(there.digest())) {
            return Optional.empty();
        }
        var span = there.marks().firstDifference(here.marks());
        long from = Math.max(0, span.after() - CONTEXT);
        List<String> eventsHere = events(here.scenario(), from, span.upTo());
        List<String> eventsThere =
                runThere(Stream.of(scenario, String.valueOf(from), String.valueOf(span.upTo())), folder);
        int first = 0;
        while (first < Math.min(eventsHere.size(), eventsThere.size())
                && eventsHere.get(first).equals(eventsThere.get(first))) {
            first++;
        }
        return Optional.of(new Difference(scenario, name, around(eventsHere, first), around(eventsThere, first)));
    }

    private static List<String> around(List<String> events, int first) {
        return events.subList(Math.max(0, first - CONTEXT), Math.min(first + 1, events.size()));
    }

    private static RunRecord record(String text) {
        try {
            return RunRecord.parse(text);
        } catch (BrokenRecordException e) {
            throw new AssertionError("the other JVM said: " + text, e);
        }
    }

    private List<String> runThere(Stream<String> arguments, Path folder) {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> line = Stream.of(
                        command.stream(),
                        Stream.of("-cp", classPath, OtherJvm.class.getName(), folder.toString(), "" + secondsMax),
                        arguments)
                .flatMap(part -> part)
                .toList();
        File errors = folder.resolve("errors.txt").toFile();
        try {
            Process process = new ProcessBuilder(line).redirectError(errors).start();
            try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
                List<String> lines = out.lines().toList();
                if (process.onExit().join().exitValue() != 0) {
                    throw new AssertionError(name + " failed: " + Files.readString(errors.toPath()));
                }
                return lines;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Scenario read(Path folder, String scenario, int secondsMax) {
        Scenario whole = new ScenarioReader(Gremlins.REGISTRY)
                .read(scenario + ".yaml", ResourceLoader.folder(folder), Overrides.none())
                .orThrow();
        int nodes = whole.groups().stream().mapToInt(Group::size).sum();
        Duration limit = Duration.ofSeconds(secondsMax);
        boolean endsEarlier =
                whole.stop().at().filter(end -> end.compareTo(limit) <= 0).isPresent();
        return nodes < MANY_NODES || endsEarlier ? whole : whole.until(limit);
    }

    private static List<String> events(Scenario scenario, long after, long upTo) {
        EventWindow window = new EventWindow(after, upTo);
        ScenarioRun.of(scenario, window);
        return window.events().stream().map(EventText::json).toList();
    }

    /**
     * The other side: prints a record in a line for each scenario, or the events of a stretch of one.
     *
     * @param args the folder, the last second, then scenarios; or one scenario, after and up to which event
     */
    public static void main(String[] args) {
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        Path folder = Path.of(args[0]);
        int secondsMax = Integer.parseInt(args[1]);
        if (args.length == 5 && args[4].matches("[0-9]+")) {
            events(read(folder, args[2], secondsMax), Long.parseLong(args[3]), Long.parseLong(args[4]))
                    .forEach(out::println);
        } else {
            for (String scenario : List.of(args).subList(2, args.length)) {
                RunResult result = ScenarioRun.of(read(folder, scenario, secondsMax));
                RunRecord record = RunRecord.of(new RunPlan(scenario, "", "", Optional.empty()), result);
                out.println(record.text(result, 0).replace("\n", ""));
            }
        }
        out.flush();
    }
}
