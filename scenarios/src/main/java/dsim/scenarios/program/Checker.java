package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.check.Basis;
import dsim.check.Condition;
import dsim.check.Doubt;
import dsim.document.Status;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;

/// The check `{checker: FILE}`: a program of the user judges the finished run. Its condition only holds the place of
/// the verdict, which [Programs#check] gives.
///
/// If the checker raises an exception other than a failed `assert`, or uses more than a minute of processor time, dsim
/// exits with code 2. But if both the checker and a tested program have raised an exception, dsim blames the program,
/// and the check fails.
///
/// @param folder the absolute path of the directory that has the file
/// @param file the name of the file
/// @param cells texts that the scenario gives it
public record Checker<C>(String folder, String file, ImmutableMap<String, String> cells)
        implements BiFunction<Deployment<C>, SharedAggregates, Condition>, CheckKind {

    public static final String DOC =
            "the function check(run) of a Python file returns; the path is relative to the scenario file";

    /// A line that a program has printed or logged.
    public record Line(long atNanos, String node, String text) {}

    /// A message of the run.
    public record Sent(long atNanos, OptionalLong arrivedAtNanos, Message message) {

        public Sent arrivedAt(long nanos) {
            return new Sent(atNanos, OptionalLong.of(nanos), message);
        }
    }

    /// A checker's verdict on a run.
    ///
    /// @param status passed, failed, or vacuous if it cannot judge the run
    /// @param reason empty if the run has passed
    /// @param atNanos when the run has failed, if the checker says so
    /// @param nodes where it has failed
    /// @param duties its named parts
    public record Result(
            Status status,
            String reason,
            Optional<Long> atNanos,
            ImmutableList<String> nodes,
            ImmutableList<Duty> duties) {}

    /// The check as the expectations of a scenario hold it.
    public CheckDefinition<C> definition() {
        return new CheckDefinition<>(
                "checker " + file,
                DOC,
                this,
                ImmutableSet.of(CheckDefinition.Trait.TRUE_AT_FIRST, CheckDefinition.Trait.FALSE_DURING_UPDATES));
    }

    /// Whether a scenario has a checker.
    public static boolean isIn(Scenario scenario) {
        return scenario.claims().stream().anyMatch(claim -> of(claim).isPresent());
    }

    /// The checker of an expectation, if it has one.
    public static Optional<Checker<?>> of(ExpectationSpec claim) {
        if (!claim.isDueAtEnd()) {
            return Optional.empty();
        }
        return claim.judgedCheck().flatMap(check -> CheckKind.of(check).checker());
    }

    @Override
    public Optional<Checker<?>> checker() {
        return Optional.of(this);
    }

    @Override
    public boolean awaitsOutput() {
        return true;
    }

    @Override
    public boolean restsOn(Doubt doubt) {
        return doubt.about().contains(Basis.Common.LINE_ENDS);
    }

    @Override
    public Condition apply(Deployment<C> run, SharedAggregates shared) {
        return Condition.until(_ -> Optional.empty(), () -> "it was not called, since the run ended early")
                .onStateChanges();
    }
}
