package dsim.scenarios.cli.record;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.EventText;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs a scenario twice, to find the first event that does not repeat. */
final class Repetition {

    private static final int EVENTS_MAX = 200_000;

    private Repetition() {}

    /** The first difference in a sentence; empty if the first {@value #EVENTS_MAX} events of both runs read the same. */
    static Optional<String> firstDifference(Scenario scenario) {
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
            events.add(EventText.words(event) + " at " + RunReport.time(event.timeNanos()));
        });
        return events;
    }
}
