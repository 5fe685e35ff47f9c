package dsim.scenarios.trail;

import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.fault.FaultReport;
import dsim.scenarios.model.Scenario;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What a {@link Trail} needs to know about a run, apart from its events.
 *
 * @param failure the check that failed first
 * @param isException whether the failure is an exception that ended the run
 * @param isOfChecker whether a user's checker has found the failure
 * @param promotions the moments at which nodes took a role, oldest first
 * @param faultText describes a fault
 * @param readable rewrites the text of an actor's message or observation for people
 */
public record FailedRun(
        Scenario scenario,
        Verdict failure,
        boolean isException,
        boolean isOfChecker,
        FaultReport faults,
        List<Promotion> promotions,
        Function<FaultReport.Line, String> faultText,
        UnaryOperator<String> readable) {

    /** A node takes a role, such as {@code leader}. */
    public record Promotion(long atNanos, Address node, String role) {}
}
