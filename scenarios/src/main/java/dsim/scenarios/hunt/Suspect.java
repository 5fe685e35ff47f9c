package dsim.scenarios.hunt;

import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.process.ProgramNode;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the program to debug after a failure.
public final class Suspect {

    private static final Pattern BETWEEN_NAMES = Pattern.compile("[^\\w-]+");

    private Suspect() {}

    /// The node that the first failed check is about; otherwise the first program that has rules of `watch`, since
    /// checks judge their facts; otherwise the first program. Empty if no check has failed, or no node runs a program.
    public static Optional<String> of(RunResult result) {
        List<String> programs = ProgramNode.all(result.scenario()).stream()
                .sorted(Comparator.comparing(node -> node.config().watch().isEmpty()))
                .map(ProgramNode::name)
                .toList();
        return FailureStory.firstFailure(result)
                .flatMap(verdict -> Stream.concat(named(verdict, result), programs.stream())
                        .filter(programs::contains)
                        .findFirst());
    }

    /// Checks pass their nodes as data. Only the user's checker may name one in its message instead, as `assert` has
    /// to.
    private static Stream<String> named(Verdict verdict, RunResult result) {
        List<ExpectationSpec> claims = result.scenario().claims();
        int position = result.verdicts().indexOf(verdict);
        boolean isOfChecker =
                position < claims.size() && Checker.of(claims.get(position)).isPresent();
        return Stream.concat(
                Stream.concat(Stream.of(verdict.node()), verdict.involved().stream())
                        .map(Address::host),
                isOfChecker ? BETWEEN_NAMES.splitAsStream(verdict.explanation()) : Stream.empty());
    }
}
