package dsim.scenarios.hunt;

import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.scenarios.program.process.ProgramNode;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the program to debug after a failure. */
public final class Suspect {

    private static final Pattern BETWEEN_NAMES = Pattern.compile("[^\\w-]+");

    private Suspect() {}

    /**
     * The node that the first failed check is about or mentions; otherwise the first one that runs a program. Empty if no check has
     * failed, or no node runs a program.
     */
    public static Optional<String> of(RunResult result) {
        List<String> programs = Lists.transform(ProgramNode.all(result.scenario()), ProgramNode::name);
        return result.verdicts().stream()
                .filter(verdict -> !verdict.holds() && !verdict.name().equals(ScenarioRun.NOT_STOPPED))
                .min(Comparator.comparingLong(Verdict::atNanos))
                .flatMap(verdict -> Stream.concat(named(verdict), programs.stream())
                        .filter(programs::contains)
                        .findFirst());
    }

    private static Stream<String> named(Verdict verdict) {
        return Stream.concat(
                Stream.concat(Stream.of(verdict.node()), verdict.involved().stream())
                        .map(Address::host),
                BETWEEN_NAMES.splitAsStream(verdict.explanation()));
    }
}
