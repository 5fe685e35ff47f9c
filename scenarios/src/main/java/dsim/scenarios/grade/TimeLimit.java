package dsim.scenarios.grade;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.program.process.ProcessorLimit;
import dsim.scenarios.program.process.ProcessorTime;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.schema.ValueTypes;
import dsim.sim.socket.ProgramException;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Optional;

/// Stops a run that takes too much processor time, so that one student does not hold up the class.
final class TimeLimit implements StepListener {

    private final ProcessorTime time = new ProcessorTime();
    private final ProcessorLimit allowed;
    private final Duration limit;
    private boolean isExceeded;
    private long messages;
    private String place = "";

    TimeLimit(Duration limit) {
        this.allowed = new ProcessorLimit(limit, time::usedWithCurrentThread);
        this.limit = limit;
    }

    @Override
    public void onProcess(ProcessHandle process) {
        time.add(process);
    }

    @Override
    public void onStep(Address node, boolean hasDeadline) {
        if (allowed.isExceeded()) {
            isExceeded = true;
            throw new RunStoppedException("out of time");
        }
    }

    @Override
    public void on(TraceEvent event) {
        messages += event.kind() == TraceEvent.Kind.SEND ? 1 : 0;
        if (isExceeded
                && event.subject() instanceof ProgramObservation.Waiting waiting
                && !waiting.places().isEmpty()) {
            place = "; " + event.node().host() + " was at " + String.join(", ", waiting.places());
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of(TraceEvent.Kind.SEND, TraceEvent.Kind.OBSERVATION);
    }

    /// Reports a stopped run.
    ///
    /// @param exit how a program has given up before, if one has
    /// @throws ProgramException if the limit was exceeded
    void check(RunResult result, Optional<String> exit) {
        if (isExceeded) {
            throw new ProgramException("seed " + result.scenario().seed() + " had reached only "
                    + RunText.time(result.virtualNanos()) + " after " + ValueTypes.text(limit)
                    + " of processor time and " + Numbers.counted(messages, "message") + " (--for allows more)" + place
                    + exit.map(text -> "; " + text).orElse(""));
        }
    }
}
