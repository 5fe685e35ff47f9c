package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import java.util.Optional;

/// The wishes of a report about how people see it. JSON and CSV ignore them.
///
/// @param verdictWords the words that people read in place of the names of some statuses
/// @param mainFigures the figures among these sections come before the report's other figures; the report need not
///     contain them
/// @param shortWarnings the warnings of the short form, if it needs fewer than the whole report
/// @param foldAfter a page shows the sections after this section only when the reader unfolds them
/// @param failure the failed check that each figure names
public record Presentation(
        ImmutableMap<Status, String> verdictWords,
        ImmutableList<Section> mainFigures,
        Optional<Section> shortWarnings,
        Optional<Section> foldAfter,
        Optional<Failure> failure,
        ImmutableSet<Wish> wishes) {

    /// The presentation of a report without wishes.
    public static final Presentation PLAIN = new Presentation(
            ImmutableMap.of(),
            ImmutableList.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            ImmutableSet.of());

    /// A wish that needs no value.
    public enum Wish {
        /// A page shows the first chart above the answer.
        CHART_FIRST,
        /// The short answer keeps all rows of its tables, because the user has asked for each row.
        ALL_ROWS,
        /// The short answer fills the screen, so only the whole report shows the next commands.
        NEXT_ONLY_IN_DETAILS,
        /// The user has asked for the page, so the short answer does not offer it.
        NO_OFFER_OF_PAGE
    }

    /// Returns a copy in which people read `word` if the report has this status.
    public Presentation withVerdictWord(Status status, String word) {
        ImmutableMap<Status, String> words = ImmutableMap.<Status, String>builder()
                .putAll(verdictWords)
                .put(status, word)
                .buildKeepingLast();
        return new Presentation(words, mainFigures, shortWarnings, foldAfter, failure, wishes);
    }

    /// Returns a copy for a partner that has answered, so that people read "no result" instead of "unreachable".
    public Presentation withAnsweringPartner() {
        return withVerdictWord(Status.UNREACHABLE, "no result");
    }

    public Presentation withMainFigures(Iterable<? extends Section> sections) {
        return new Presentation(
                verdictWords, ImmutableList.copyOf(sections), shortWarnings, foldAfter, failure, wishes);
    }

    public Presentation withShortWarnings(Section warnings) {
        return new Presentation(verdictWords, mainFigures, Optional.of(warnings), foldAfter, failure, wishes);
    }

    public Presentation withFoldAfter(Section lastShown) {
        return new Presentation(verdictWords, mainFigures, shortWarnings, Optional.of(lastShown), failure, wishes);
    }

    public Presentation withFailure(Failure first) {
        return new Presentation(verdictWords, mainFigures, shortWarnings, foldAfter, Optional.of(first), wishes);
    }

    public Presentation with(Wish wish) {
        ImmutableSet<Wish> all =
                ImmutableSet.<Wish>builder().addAll(wishes).add(wish).build();
        return new Presentation(verdictWords, mainFigures, shortWarnings, foldAfter, failure, all);
    }

    public boolean has(Wish wish) {
        return wishes.contains(wish);
    }
}
