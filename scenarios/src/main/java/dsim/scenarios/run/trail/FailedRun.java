package dsim.scenarios.run.trail;

import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.fault.FaultReport;
import dsim.scenarios.model.Scenario;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// What a [Trail] needs to know about a run, apart from its events.
///
/// @param failure the check that failed first
/// @param source what has found the failure
/// @param promotions the moments at which nodes took a role, oldest first
/// @param faultText describes a fault
/// @param readable rewrites the text of an actor's message or observation for people
public record FailedRun(
        Scenario scenario,
        Verdict failure,
        Source source,
        FaultReport faults,
        List<Promotion> promotions,
        Function<FaultReport.Line, String> faultText,
        UnaryOperator<String> readable) {

    /// The kinds of checks whose trails start in different ways.
    public enum Source {
        CONDITION,
        /// An actor's exception has ended the run.
        EXCEPTION,
        /// A user's checker has objected, perhaps with nothing but a message.
        CHECKER,
        /// A metric of the whole run is out of its bounds, so no single step is to blame.
        METRIC
    }

    /// A node takes a role, such as `leader`.
    public record Promotion(long atNanos, Address node, String role) {}
}
