package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithm.advice.AdvisingObserver.FoundNumber;
import dsim.document.Document;
import dsim.document.Section;
import java.util.Optional;

/// The result that a command has found beside the run's own, such as the clock of a server.
///
/// @param sections follow the algorithms' sections
/// @param report the command's own report, which takes the place of the run's answer and verdict
/// @param unreachable why the remote peer was unreachable; such a run has not passed
/// @param hasEarlierResult whether the command had a result before it lost its partner
public record CommandResult(
        ImmutableList<Section> sections,
        Optional<Document> report,
        Optional<String> unreachable,
        ImmutableList<FoundNumber> numbers,
        boolean hasEarlierResult) {

    static final CommandResult NONE = of(ImmutableList.of());

    /// A result that consists only of sections.
    public static CommandResult of(ImmutableList<Section> sections) {
        return new CommandResult(sections, Optional.empty(), Optional.empty(), ImmutableList.of(), false);
    }

    /// The result of a live command, with the numbers that its observer has found.
    public static CommandResult of(
            LiveObserver observer,
            ImmutableList<Section> sections,
            Optional<Document> report,
            Optional<String> unreachable) {
        return observer instanceof AdvisingObserver adviser
                ? new CommandResult(sections, report, unreachable, adviser.foundNumbers(), adviser.hasEarlierResult())
                : new CommandResult(sections, report, unreachable, ImmutableList.of(), false);
    }
}
