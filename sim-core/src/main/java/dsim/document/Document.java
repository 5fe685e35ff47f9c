package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// A report: a title, a verdict and sections, independent of the format in which it is printed. Every printer shows the
/// same numbers, with two exceptions that keep texts short and JSON stable: entries with an empty key are left out of
/// JSON, and entries with an empty label, heading or title are left out for people.
///
/// @param title one line
/// @param status the verdict in one word; [Status#NONE] if the report judges nothing
/// @param summary the verdict in a sentence without a full stop; may be empty
/// @param sections in the order in which they are read
/// @param data the observations that the report is based on, a row for each: the whole of CSV, and a list in JSON
/// @param next commands to run next, the most useful first
/// @param usageError what the user has asked for and the input lacks; the command prints the report and then this error
/// @param presentation the wishes about how people see the report
public record Document(
        String title,
        Status status,
        String summary,
        ImmutableList<Section> sections,
        Optional<Table> data,
        ImmutableList<Command> next,
        Optional<String> usageError,
        Presentation presentation) {

    /// Checks the keys.
    ///
    /// @throws IllegalArgumentException if two sections have the same key
    public Document {
        Set<String> keys = new HashSet<>();
        for (Section section : sections) {
            if (!section.key().isEmpty() && !keys.add(section.key())) {
                throw new IllegalArgumentException("two sections have the key '" + section.key() + "'");
            }
        }
    }

    /// A report without a usage error, and with the plain presentation.
    public Document(
            String title,
            Status status,
            String summary,
            ImmutableList<Section> sections,
            Optional<Table> data,
            ImmutableList<Command> next) {
        this(title, status, summary, sections, data, next, Optional.empty(), Presentation.PLAIN);
    }

    /// A report without data for CSV, and without commands.
    public static Document of(String title, Status status, String summary, Iterable<? extends Section> sections) {
        return new Document(
                title, status, summary, ImmutableList.copyOf(sections), Optional.empty(), ImmutableList.of());
    }

    /// This report with a section after the others.
    public Document with(Section last) {
        return withSections(Iterables.concat(sections, List.of(last)));
    }

    /// This report with other sections.
    public Document withSections(Iterable<? extends Section> all) {
        return new Document(title, status, summary, ImmutableList.copyOf(all), data, next, usageError, presentation);
    }

    /// This report with another verdict.
    public Document withVerdict(Status newStatus, String newSummary) {
        return new Document(title, newStatus, newSummary, sections, data, next, usageError, presentation);
    }

    /// This report with these commands to run next.
    public Document withNext(Iterable<Command> commands) {
        return new Document(
                title, status, summary, sections, data, ImmutableList.copyOf(commands), usageError, presentation);
    }

    /// This report with a changed presentation. Internal: may change in any release.
    public Document presented(UnaryOperator<Presentation> change) {
        return new Document(title, status, summary, sections, data, next, usageError, change.apply(presentation));
    }
}
