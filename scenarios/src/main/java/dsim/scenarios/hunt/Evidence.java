package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.run.RunResult;
import dsim.trace.TraceEvent;
import java.io.Serializable;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a run without a failure has shown. A pass needs evidence in every seed.
 *
 * @param lack why a check or a planned fault has shown nothing; empty if all have
 * @param isCalm whether there were random faults, and none had an effect
 * @param ended the nodes whose programs have ended by themselves
 * @param blocked the nodes whose programs wait without a timeout at the end
 */
public record Evidence(String lack, boolean isCalm, ImmutableSet<String> ended, ImmutableSet<String> blocked)
        implements Serializable {

    /** Follows which programs end, and which wait. */
    public static final class Endings implements StepListener {

        private final Set<String> ended = new LinkedHashSet<>();
        private final Set<String> blocked = new LinkedHashSet<>();

        /** A server also exits with 0 if its last thread dies. */
        private final Set<Address> haveRaised = new HashSet<>();

        @Override
        public void onStep(Address node, boolean hasDeadline) {
            if (hasDeadline) {
                blocked.remove(node.host());
            } else {
                blocked.add(node.host());
            }
        }

        @Override
        public void on(TraceEvent event) {
            if (event.subject() instanceof ProgramObservation.Exited exited) {
                blocked.remove(event.node().host());
                if (exited.status() == 0 && !haveRaised.contains(event.node())) {
                    ended.add(event.node().host());
                }
            } else if (event.subject() instanceof ProgramObservation.Raised) {
                haveRaised.add(event.node());
            } else if (event.kind() == TraceEvent.Kind.CRASH || event.kind() == TraceEvent.Kind.PAUSE) {
                blocked.remove(event.node().host());
            }
        }

        @Override
        public ImmutableSet<TraceEvent.Kind> kinds() {
            return STATE_CHANGES;
        }
    }

    /**
     * The evidence of a run. A random fault may leave a planned one nothing to do, so that is no lack.
     *
     * @param planned how many of its faults were not drawn
     */
    public static Evidence of(RunResult result, int planned, Endings endings) {
        ImmutableList<FaultReport.Line> faults = result.ledger().lines();
        Stream<String> untested = result.verdicts().stream()
                .filter(verdict -> verdict.evaluated() == 0)
                .map(verdict -> "'" + verdict.name() + "' was not tested: " + verdict.explanation());
        Stream<String> idle = faults.stream()
                .filter(fault -> fault.isIdle() && faults.size() == planned)
                .map(fault -> "the fault '" + fault.entry().text() + "' had no effect");
        return new Evidence(
                result.outcome() == Status.FAIL
                        ? ""
                        : Stream.concat(untested, idle).findFirst().orElse(""),
                result.ledger().isIdleFrom(planned),
                ImmutableSet.copyOf(endings.ended),
                ImmutableSet.copyOf(endings.blocked));
    }

    /** The nodes whose programs have ended by themselves in any of some runs. */
    public static ImmutableSet<String> ending(Stream<Evidence> runs) {
        return runs.flatMap(run -> run.ended.stream()).collect(ImmutableSet.toImmutableSet());
    }

    /**
     * Why the run is open; empty if it has passed. A server waits for ever too, so a program counts as hung only if it ends with
     * another seed.
     */
    public Optional<String> doubt(ImmutableSet<String> ending) {
        return blocked.stream()
                .filter(ending::contains)
                .findFirst()
                .map(node -> node + " hangs: it waits without a timeout at the end, and exits with other seeds")
                .or(() -> Optional.of(lack).filter(text -> !text.isEmpty()));
    }
}
