package dsim.scenarios.program.check;

/// An election whose programs have all exited, and have agreed on the winner of a role. The times are virtual.
public record FinishedElection(String role, String winner, long winnerExitNanos, long lastExitNanos) {}
