package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.fault.FaultReport;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.run.seeds.RunOutcome;
import dsim.scenarios.run.text.RunText;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.io.Serializable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The reason why a run is vacuous, and how its programs ended. A comparison of the endings of many runs finds programs
/// that hang.
///
/// @param lack why the run is [vacuous][RunOutcome#VACUOUS], or stalled by a storm; otherwise empty
/// @param isCalm whether the run is [left out][RunOutcome#LEFT_OUT]
/// @param endings how each node's program has ended, except after an error, a crash or a pause
public record Evidence(String lack, boolean isCalm, ImmutableMap<String, FinalState> endings) implements Serializable {

    /// The state of a program at the end of a run.
    public enum FinalState {
        /// The program has exited with status 0 in the first half of the run, before any node crashed. So it is meant
        /// to end, and has time to.
        FINISHED,
        /// The program has exited with status 0 otherwise.
        EXITED,
        /// All its threads wait without a timeout.
        BLOCKED,
        RUNNING
    }

    /// Follows which programs end, and which wait.
    public static final class FinalStates implements StepListener, StateSink {

        private final Map<String, FinalState> byNode = new LinkedHashMap<>();
        private final Map<String, Long> finishedAtNanos = new HashMap<>();

        /// A server also exits with 0 if its last thread dies.
        private final Set<String> haveRaised = new HashSet<>();

        private boolean hasCrash;

        @Override
        public void onStep(Address node, boolean hasDeadline) {
            byNode.put(node.host(), hasDeadline ? FinalState.RUNNING : FinalState.BLOCKED);
        }

        @Override
        public void on(TraceEvent event) {
            String node = event.node().host();
            if (event.subject() instanceof ProgramObservation.Raised) {
                haveRaised.add(node);
            } else if (event.subject() instanceof ProgramObservation.Exited exited) {
                byNode.remove(node);
                if (exited.status() == 0 && !haveRaised.contains(node)) {
                    byNode.put(node, FinalState.EXITED);
                    finishedAtNanos.put(node, hasCrash ? Long.MAX_VALUE : event.timeNanos());
                }
            } else if (event.kind() == TraceEvent.Kind.CRASH || event.kind() == TraceEvent.Kind.PAUSE) {
                hasCrash |= event.kind() == TraceEvent.Kind.CRASH;
                byNode.remove(node);
            }
        }

        /// The endings, if a program can count on this much undisturbed time with every seed.
        private ImmutableMap<String, FinalState> given(long calmNanos) {
            return ImmutableMap.copyOf(Maps.transformEntries(
                    byNode,
                    (node, ending) -> ending == FinalState.EXITED
                                    && finishedAtNanos.getOrDefault(node, Long.MAX_VALUE) <= calmNanos
                            ? FinalState.FINISHED
                            : ending));
        }
    }

    /// The evidence of a run.
    ///
    /// @param written its scenario before the random faults were drawn
    public static Evidence of(Judgement judgement, Scenario written, FinalStates endings) {
        RunResult result = judgement.result();
        RunOutcome outcome = judgement.countsAs();
        long stormEnd = written.chaos()
                .filter(Chaos::isStorm)
                .map(storm -> storm.to().toNanos())
                .orElse(0L);
        return new Evidence(
                outcome == RunOutcome.VACUOUS
                                || (outcome == RunOutcome.LEFT_OUT
                                        && judgement.faults().isStalled())
                        ? lack(result)
                        : "",
                outcome == RunOutcome.LEFT_OUT,
                endings.given(Math.min(result.virtualNanos() / 2, result.virtualNanos() - stormEnd)));
    }

    private static String lack(RunResult vacuous) {
        Stream<String> untested = vacuous.verdicts().stream()
                .filter(Verdict::isVacuous)
                .map(verdict -> "'" + verdict.name() + "' was not tested: " + RunText.explanation(verdict));
        String reason = Stream.concat(untested, idleFaults(vacuous)).findFirst().orElse("a watch rule matched no line");
        return String.join(
                " ", Iterables.concat(vacuous.hints().around(Answer.of()).sentences(), List.of(reason)));
    }

    /// A clause on each planned fault that should have had an effect, and had none.
    public static Stream<String> idleFaults(RunResult result) {
        return result.ledger().lines().stream()
                .filter(FaultReport.Line::isIdle)
                .map(fault -> "the fault '" + fault.entry().text() + "' had no effect");
    }

    /// The outcome of the run, or vacuous if it has not failed but the endings of other runs show that a program hangs.
    public RunOutcome unlessHung(RunOutcome outcome, ImmutableSetMultimap<String, FinalState> ending) {
        return outcome != RunOutcome.FAIL && doubt(ending).isPresent() ? RunOutcome.VACUOUS : outcome;
    }

    /// The endings of each node in some runs.
    public static ImmutableSetMultimap<String, FinalState> ending(Stream<Evidence> runs) {
        return runs.flatMap(run -> run.endings.entrySet().stream())
                .collect(ImmutableSetMultimap.toImmutableSetMultimap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Why the run is open; empty if it has passed. A server waits for ever too, so a program counts as hung only if it
    /// ends with another seed.
    public Optional<String> doubt(ImmutableSetMultimap<String, FinalState> ending) {
        for (Map.Entry<String, FinalState> here : endings.entrySet()) {
            String node = here.getKey();
            boolean finishes = ending.containsEntry(node, FinalState.FINISHED);
            if (here.getValue() == FinalState.BLOCKED && (finishes || ending.containsEntry(node, FinalState.EXITED))) {
                return Optional.of(node + " hangs: it waits without a timeout at the end, and exits with other seeds");
            } else if (here.getValue() == FinalState.RUNNING && finishes) {
                return Optional.of(
                        node + " may hang: it still runs at the end, and exits in half the time with other seeds");
            }
        }
        return Optional.of(lack).filter(text -> !text.isEmpty() && !isCalm);
    }
}
