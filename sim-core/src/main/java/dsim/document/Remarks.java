package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a command knows about its runs beside their results, such as the checks that it has not tested. A report gets
/// its remarks before it builds its [Document].
///
/// @param sections the sections and answers that follow the report's own
public record Remarks(ImmutableList<Section> sections, ImmutableList<Caveat> caveats) {

    public static final Remarks NONE = of();

    /// A clause that follows the summary of a verdict.
    ///
    /// @param concernsFailure whether the reader of a failure needs it too
    public record Caveat(String clause, boolean concernsFailure) {}

    public static Remarks of(Section... sections) {
        return new Remarks(ImmutableList.copyOf(sections), ImmutableList.of());
    }

    /// A caveat about any verdict.
    public static Remarks caveat(String clause) {
        return new Remarks(ImmutableList.of(), ImmutableList.of(new Caveat(clause, /* concernsFailure= */ true)));
    }

    public Remarks and(Remarks later) {
        return new Remarks(
                ImmutableList.copyOf(Iterables.concat(sections, later.sections)),
                ImmutableList.copyOf(Iterables.concat(caveats, later.caveats)));
    }

    /// Adds the caveats to the summary of a verdict.
    public String qualified(Status status, String summary) {
        Stream<String> clauses = caveats.stream()
                .filter(caveat -> caveat.concernsFailure() || status != Status.FAIL)
                .map(Caveat::clause);
        return Stream.concat(Stream.of(summary), clauses)
                .filter(clause -> !clause.isEmpty())
                .collect(Collectors.joining("; "));
    }
}
