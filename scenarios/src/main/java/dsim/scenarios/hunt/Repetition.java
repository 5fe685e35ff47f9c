package dsim.scenarios.hunt;

import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.text.EventText;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Repeats runs, to notice code that is not deterministic.
public final class Repetition {

    private static final int EVENTS_MAX = 200_000;

    private Repetition() {}

    /// A warning, if a seed gives other events than it gave before.
    ///
    /// @param repeated a repetition that was made already; if it had the same events, its seed is not run again
    /// @param events may stop a run
    public static Optional<String> difference(SeedSearch search, Optional<RunResult> repeated, TraceSink... events) {
        for (Seed sample : search.result().samples()) {
            if (repeated.filter(run -> run.scenario().seed().value() == sample.value() && search.isRepeatedBy(run))
                    .isPresent()) {
                continue;
            }
            Scenario scenario = search.scenarioOf(sample);
            Optional<RunResult> again =
                    new SimulatedRun(scenario, events).evaluate().unlessInterrupted();
            if (again.isEmpty()) {
                return Optional.empty();
            } else if (!search.isRepeatedBy(again.get())) {
                return Optional.of("the " + (scenario.hasPrograms() ? "program" : "algorithm")
                        + " is not deterministic: two runs of seed " + sample
                        + " differ, so a failure can be neither repeated nor shrunk. "
                        + firstDifference(scenario)
                                .map(sentence -> sentence + " ")
                                .orElse("") + "The usual causes are "
                        + (scenario.hasPrograms()
                                ? "native code with random numbers, clocks or threads of its own, and files"
                                        + " that change"
                                : "java.util.Random, a real clock, a static field, and the order of a HashSet"
                                        + " or HashMap whose keys have no hashCode of their own; use the random"
                                        + " numbers and the clock of the Context"));
            }
        }
        return Optional.empty();
    }

    /// The first difference in a sentence; empty if the first {@value #EVENTS_MAX} events of both runs read the same.
    public static Optional<String> firstDifference(Scenario scenario) {
        List<String> first = events(scenario);
        List<String> second = events(scenario);
        for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
            if (!first.get(i).equals(second.get(i))) {
                return Optional.of("Two further runs first differ in event " + (i + 1) + ". In one, " + first.get(i)
                        + "; in the other, " + second.get(i) + ".");
            }
        }
        return Optional.empty();
    }

    private static List<String> events(Scenario scenario) {
        List<String> events = new ArrayList<>();
        ScenarioRun.evaluate(scenario, event -> {
            if (events.size() == EVENTS_MAX) {
                throw new RunStoppedException("enough events");
            }
            events.add(EventText.words(event) + " at " + RunText.time(event.timeNanos()));
        });
        return events;
    }
}
