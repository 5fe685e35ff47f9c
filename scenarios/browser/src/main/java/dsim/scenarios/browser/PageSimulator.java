package dsim.scenarios.browser;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmProvider;
import dsim.document.Command;
import dsim.document.Document;
import dsim.reports.print.HtmlPrinter;
import dsim.reports.print.JsonPrinter;
import dsim.reports.print.SpaceTimePage;
import dsim.scenarios.browser.jdk.ActorStates;
import dsim.scenarios.browser.jdk.ClassMethods;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.diagram.DrawnRun;
import dsim.scenarios.diagram.SpaceTimeRecorder;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The simulator in a page. The page calls the public methods. They return an object as JSON, which has an {@code error} if something is
 * wrong with the scenario.
 */
public final class PageSimulator {

    private static final String FAULTS = "faults";

    /** The number of events between two reports of the progress. */
    private static final int PROGRESS_EVERY = 1 << 13;

    private static final List<Algorithm<?, ?, ?>> ALGORITHMS = new ArrayList<>();

    private static final class All {
        private static final ScenarioReader READER =
                new ScenarioReader(AlgorithmRegistry.of(ImmutableList.copyOf(ALGORITHMS)));
    }

    private PageSimulator() {}

    /** Adds algorithms, before the first run. */
    static void add(AlgorithmProvider provider) {
        ALGORITHMS.addAll(provider.algorithms());
    }

    /**
     * Adds a file that an algorithm reads.
     *
     * @param content one byte in each character
     */
    public static void addFile(String path, String content) {
        ClassMethods.addResource(path, content.getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Runs a scenario.
     *
     * @param name the name of the scenario
     * @param yaml its text
     * @return the report, and behind a line end the data of the diagram, one byte in each character
     */
    public static String run(String name, String yaml) {
        return with(name, yaml, parsed -> run(name, parsed));
    }

    private static String run(String name, ParseResult parsed) {
        Scenario scenario = parsed.orThrow();
        DrawnRun drawn = DrawnRun.of(scenario, progress(scenario));
        Document report = drawn.report()
                .next(new Command(ImmutableList.of("dsim", "run", name + ".yaml")))
                .document();
        String head = JsonPrinter.line(ImmutableMap.builder()
                .put("outcome", drawn.result().outcome().toString())
                .put("digest", drawn.result().digest())
                .put("seed", scenario.seed().text())
                .put("warnings", parsed.warningReport())
                .put(
                        FAULTS,
                        parsed.draft().orElseThrow().list(FAULTS).stream()
                                .map(FlowText::of)
                                .toList())
                .put("isRandom", scenario.chaos().isPresent())
                .put("report", HtmlPrinter.body(report))
                .buildOrThrow());
        return head + "\n" + new String(SpaceTimePage.data(drawn.diagram()), StandardCharsets.ISO_8859_1);
    }

    /**
     * Changes the text of a scenario.
     *
     * @param path a path such as {@code network.loss}; {@code faults+} adds a fault, {@code faults-} removes the one with a number, and
     *     restarts that need it
     * @param value the new value; empty: the path is removed
     * @return the new text
     */
    public static String edit(String name, String yaml, String path, String value) {
        return with(name, yaml, parsed -> edit(parsed, path, value));
    }

    private static String edit(ParseResult parsed, String path, String value) {
        ScenarioDraft draft = parsed.draft().orElseThrow();
        List<Tree> faults = new ArrayList<>(draft.list(FAULTS));
        ScenarioDraft edited;
        if (path.equals(FAULTS + "+")) {
            faults.add(ScenarioDraft.value(value));
            edited = draft.withList(FAULTS, faults);
        } else if (path.equals(FAULTS + "-")) {
            faults.remove(Integer.parseInt(value));
            edited = draft.withList(FAULTS, withoutIdleRestarts(draft, faults));
        } else if (path.equals("chaos")) {
            edited = draft.withDrawnFaults(parsed.orThrow());
        } else {
            edited = draft.with(path, value);
        }
        return JsonPrinter.line(ImmutableMap.of("text", edited.text()));
    }

    /** The faults of a draft without the restarts that no crash precedes, which are errors. */
    private static List<Tree> withoutIdleRestarts(ScenarioDraft draft, List<Tree> faults) {
        List<Tree> others = faults.stream().filter(fault -> !isRestart(fault)).toList();
        return faults.stream()
                .filter(fault -> !isRestart(fault)
                        || draft.withList(FAULTS, Lists.asList(fault, others.toArray(Tree[]::new)))
                                .compile()
                                .isPresent())
                .toList();
    }

    private static boolean isRestart(Tree fault) {
        return fault instanceof Tree.Mapping mapping && mapping.value("restart").isPresent();
    }

    /**
     * The states of the nodes at a moment of a run, which is made again up to there.
     *
     * @param event the position of an event in the diagram; the state is that after its node has handled it
     */
    public static String state(String name, String yaml, int event) {
        return with(name, yaml, parsed -> state(parsed, event));
    }

    private static String state(ParseResult parsed, int event) {
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().among(parsed.orThrow());
        ActorStates states = new ActorStates();
        ScenarioRun.of(
                parsed.orThrow(),
                states,
                traced -> {
                    if (recorder.size() > event && isInput(traced)) {
                        throw new RunStoppedException("this is the moment");
                    }
                },
                recorder);
        return JsonPrinter.line(ImmutableMap.of("states", states.all()));
    }

    /** Whether an event comes from outside of a node, so that all before it have been handled. */
    private static boolean isInput(TraceEvent event) {
        return switch (event.kind()) {
            case START, DELIVER, TIMER, ACTION, DISCONNECT, CRASH, PAUSE, RESUME, FAULT, FAULT_END -> true;
            default -> false;
        };
    }

    /** Does something with a scenario, or returns what is wrong with it. */
    private static String with(String name, String yaml, Function<ParseResult, String> use) {
        try {
            ParseResult parsed = All.READER.read(name + ".yaml", yaml);
            return parsed.scenario().isPresent() ? use.apply(parsed) : error(parsed.problemReport());
        } catch (IllegalArgumentException e) {
            return error(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            return error("internal error: " + e);
        }
    }

    private static String error(String sentence) {
        return JsonPrinter.line(ImmutableMap.of("error", sentence));
    }

    private static TraceSink progress(Scenario scenario) {
        double end = scenario.stop().at().map(at -> (double) at.toNanos()).orElse(Double.POSITIVE_INFINITY);
        return event -> {
            if (event.index() % PROGRESS_EVERY == 0) {
                Exports.progress(event.timeNanos() / end);
            }
        };
    }
}
