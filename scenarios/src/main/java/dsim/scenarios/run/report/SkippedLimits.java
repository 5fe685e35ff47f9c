package dsim.scenarios.run.report;

import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Status;
import dsim.scenarios.compile.RemovedChecks;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;

/// Keeps the numbers whose limits a change has set aside, because they may answer the scenario's question.
public final class SkippedLimits {

    private SkippedLimits() {}

    /// The values whose limits were set aside. A limit has the name of its metric.
    public static Answer values(RunResult result, RemovedChecks skipped) {
        List<String> values = new ArrayList<>();
        boolean isOfInterest = false;
        for (String name : skipped.checks()) {
            Measured measured = result.metrics().get(name);
            if (measured != null && measured.samples() > 0 && measured.value().isPresent()) {
                values.add(name + " is " + ClaimSentences.quantity(measured));
                isOfInterest |=
                        !skipped.isShipped() || !onlyPinsLab(result.scenario().name(), name);
            }
        }
        if (values.isEmpty()) {
            return Answer.of();
        }
        String sentence = "Measured, but not judged: " + String.join("; ", values) + ".";
        return isOfInterest && result.outcome() == Status.PASS ? Answer.of(sentence) : Emphasis.DETAIL.of(sentence);
    }

    /// The answer of a lab states its own numbers. In a lab's further exercises, only the lab's metric answers the
    /// question.
    private static boolean onlyPinsLab(String scenario, String metric) {
        return Labs.ALL.stream()
                .anyMatch(lab -> lab.scenario().equals(scenario)
                        || (lab.exercises().contains(scenario) && !lab.metric().equals(metric)));
    }
}
