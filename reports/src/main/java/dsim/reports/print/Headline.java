package dsim.reports.print;

import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Status;
import dsim.document.Table;
import java.util.Optional;

/** The first and last lines of a document, which the text and the HTML page share. */
final class Headline {

    private Headline() {}

    /** The question that the document answers: its fact with the label {@code question}. */
    static Optional<String> question(Document document) {
        return document.sections().stream()
                .filter(Facts.class::isInstance)
                .flatMap(facts -> ((Facts) facts).facts().stream())
                .filter(Headline::isQuestion)
                .map(fact -> ValueText.withUnit(fact.value()))
                .findFirst();
    }

    static boolean isQuestion(Facts.Fact fact) {
        return fact.label().equals("question");
    }

    /** Whether the document has passed only because its table {@code checks} is empty. People get no verdict then. */
    static boolean hasNoChecks(Document document) {
        return document.status() == Status.PASS
                && document.sections().stream()
                        .anyMatch(section -> section instanceof Table table
                                && table.key().equals("checks")
                                && table.rows().isEmpty());
    }
}
