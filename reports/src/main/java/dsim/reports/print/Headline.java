package dsim.reports.print;

import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import java.util.Optional;
import java.util.stream.Stream;

/// The first and last lines of a document, which the text and the HTML page share.
final class Headline {

    private static final String CHANGED = "changed";

    private Headline() {}

    /// The line below the title: the fact with the label `question`, or the fact `changed`, which takes its place.
    static Optional<String> question(Document document) {
        return facts(document)
                .filter(Headline::isQuestion)
                .map(fact -> (fact.label().equals(CHANGED) ? "Changed: " : "") + ValueText.withUnit(fact.value()))
                .findFirst();
    }

    /// The verdict as people read it.
    static String verdict(Document document) {
        return document.presentation()
                .verdictWords()
                .getOrDefault(document.status(), document.status().toString());
    }

    private static Stream<Facts.Fact> facts(Document document) {
        return document.sections().stream()
                .filter(Facts.class::isInstance)
                .flatMap(facts -> ((Facts) facts).facts().stream());
    }

    static boolean isQuestion(Facts.Fact fact) {
        return fact.label().equals("question")
                || (fact.key().isEmpty() && fact.label().equals(CHANGED));
    }

    /// Whether the document has passed only because its table `checks` is empty. People get no verdict then.
    static boolean hasNoChecks(Document document) {
        return document.status() == Status.PASS
                && document.sections().stream()
                        .anyMatch(section -> section instanceof Table table
                                && table.key().equals("checks")
                                && table.rows().isEmpty());
    }

    /// Whether a section is the trail of a failure.
    static boolean isTrail(Section section) {
        return section.key().equals("story");
    }
}
