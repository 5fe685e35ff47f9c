package dsim.scenarios.run;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Value;
import dsim.document.WordList;
import dsim.fault.Fault;
import dsim.fault.FaultReport;
import dsim.scenarios.run.text.FaultText;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.run.trail.Causes;
import dsim.scenarios.run.trail.Disturbance;
import dsim.scenarios.run.trail.Disturbance.Noise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reports the causes of a failed or vacuous run. Each sentence states the result of a run that was made.
record CauseReport(RunResult result, Causes causes) {

    private static final int OTHERS_MAX = 3;
    private static final int SUSPECTS_MAX = 6;

    ImmutableList<Section> ofVacuousRun() {
        return ImmutableList.of(
                fields(), Emphasis.PROBLEM.of(answer().sentences().toArray(String[]::new)));
    }

    Answer answer() {
        if (causes.passesAtNanos().isPresent()) {
            return Answer.of("The run was too short: with the planned length of "
                    + RunText.time(causes.passesAtNanos().getAsLong()) + ", "
                    + (hasFailed()
                            ? "this check"
                            : "'" + causes.check().orElseThrow().name() + "'") + " passes.");
        } else if (causes.enough().isEmpty()) {
            return Answer.of(untried());
        }
        List<Disturbance> enough = causes.enough().get();

        if (enough.isEmpty()) {
            return Answer.of(
                    withoutAnyFault(),
                    causes.needsLatency() ? "With the shipped scenario's latency and no fault, the check passes." : "");
        }
        String condition = causes.needsLatency()
                ? "That is not enough with the shipped scenario's latency: the check then passes."
                : "";
        return Answer.of(
                enough(enough), condition, causes.others().isEmpty() ? difference() : without(others()), assumption());
    }

    /// An algorithm may survive many faults of a kind without promising it, so the sentence speaks only of its
    /// guarantee.
    private String assumption() {
        return causes.brokenAssumption()
                .map(broken -> "The algorithm " + broken.algorithm() + " guarantees this check only if "
                        + broken.clause() + ".")
                .orElse("");
    }

    private String difference() {
        return otherReason()
                .map(reason -> "But the reason then differs: " + reason + ".")
                .orElse("");
    }

    private Optional<String> otherReason() {
        return causes.otherVerdict().map(RunText::explanation).map(CharMatcher.anyOf(". \n")::trimTrailingFrom);
    }

    private boolean hasFailed() {
        return causes.check().filter(check -> !check.holds()).isPresent();
    }

    private String enough(List<Disturbance> enough) {
        String outcome = hasFailed()
                ? "to make this check fail"
                : causes.check()
                        .map(check -> "to leave '" + check.name() + "' untested")
                        .orElseGet(() -> "to leave " + idleFault() + " without effect");
        String names = WordList.of(Lists.transform(enough, this::name));
        if (enough.size() > 1) {
            return "Together, " + names + " are enough " + outcome + ".";
        }
        if (enough.getFirst() instanceof Disturbance.OfFault only
                && only.line().entry().fault() instanceof Fault.LoseMessage lose) {
            return "One lost message is enough " + outcome + ": " + FaultText.ofMessage(lose) + ".";
        }
        return "One fault is enough " + outcome + ": " + names + ".";
    }

    private String idleFault() {
        FaultReport.Line idle = result.ledger().lines().stream()
                .filter(FaultReport.Line::isIdle)
                .findFirst()
                .orElseThrow();
        return new FaultText(result.scenario()).noun(idle);
    }

    private String withoutAnyFault() {
        if (causes.others().isEmpty()) {
            return hasFailed() ? "The check fails without any fault." : "";
        }
        String faults = causes.check().isPresent() ? "any fault" : "any other fault";
        return without(faults + (causes.others().contains(Noise.LOSS) ? " or random loss" : ""));
    }

    private String without(String faults) {
        if (causes.check().isEmpty()) {
            return "Even without " + faults + ", " + idleFault() + " has no effect.";
        }
        String otherwise =
                otherReason().map(reason -> ", but differently: " + reason).orElse("");
        return (hasFailed()
                        ? "The check also fails without "
                        : "The check '" + causes.check().get().name() + "' is also untested without ")
                + faults + otherwise + ".";
    }

    private String untried() {
        List<Disturbance> suspects = causes.others().stream()
                .filter(other -> !(other instanceof Disturbance.OfFault fault
                        && fault.line().isIdle()))
                .toList();
        if (suspects.isEmpty()) {
            return "";
        }
        List<String> names = new ArrayList<>();
        suspects.stream().limit(SUSPECTS_MAX).map(this::name).forEach(names::add);
        if (suspects.size() > SUSPECTS_MAX) {
            names.add(Numbers.counted(suspects.size() - SUSPECTS_MAX, "more fault"));
        }
        String reason = result.scenario().hasPrograms()
                ? "dsim does not rerun programs to find the cause."
                : "dsim's reruns have not isolated the cause.";
        return reason + " The run had " + WordList.of(names) + ".";
    }

    /// Names the other suspects, or counts them if they are many.
    private String others() {
        List<Disturbance> others = causes.others();
        if (others.size() <= OTHERS_MAX) {
            return WordList.of(Lists.transform(others, this::name));
        }
        List<String> names = new ArrayList<>();
        others.stream().filter(Noise.class::isInstance).map(this::name).forEach(names::add);
        names.add("the " + Numbers.grouped(others.size() - names.size()) + " other faults");
        return WordList.of(names);
    }

    private String name(Disturbance cause) {
        if (cause instanceof Disturbance.OfFault fault) {
            return new FaultText(result.scenario()).noun(fault.line());
        }
        return cause == Noise.LOSS ? "the random loss" : "the random duplication";
    }

    /// The fields `causes` and `brokenAssumptions` of the JSON.
    Section fields() {
        Map<String, ?> fields = ImmutableMap.of(
                "check", causes.check().map(Verdict::name),
                "enough", causes.enough().map(enough -> Lists.transform(enough, CauseReport::fieldsOf)),
                "others", Lists.transform(causes.others(), CauseReport::fieldsOf),
                "reruns", causes.reruns());
        return new Value.Fields(() -> ImmutableMap.of(
                        "causes",
                        fields,
                        "brokenAssumptions",
                        causes.brokenAssumption().stream()
                                .map(Causes.Assumption::clause)
                                .toList()))
                .asSection();
    }

    private static Map<String, ?> fieldsOf(Disturbance cause) {
        if (cause instanceof Disturbance.OfFault fault) {
            FaultReport.Line line = fault.line();
            return ImmutableMap.of(
                    "fault", line.entry().text(), "armedAt", line.armedAtNanos().orElseThrow());
        }
        return ImmutableMap.of(
                "fault", cause == Noise.LOSS ? "network.loss" : "network.duplicate", "armedAt", Optional.empty());
    }
}
