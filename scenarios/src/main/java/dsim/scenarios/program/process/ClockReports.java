package dsim.scenarios.program.process;

import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.WatchRule;
import dsim.sim.socket.Machine;

/// Reports the events with which the checks compare the times that programs print. A scenario without a rule for
/// `clock` gets none of these events, and so keeps its digest.
record ClockReports(RunState run, ProgramNode node, Machine machine) {

    void readClock() {
        if (run.watchesClocks()) {
            machine.emit(new ProgramObservation.MachineClock(machine.now()));
        }
    }

    /// A time server may answer without a request, and a client may read its answer up to the end of the stream.
    void onConnection(ProgramObservation.ConnectionStep step) {
        if (run.watchesClocks() && node.config().has(WatchRule.Key.CLOCK)) {
            machine.emit(new ProgramObservation.Connection(step));
        }
    }
}
