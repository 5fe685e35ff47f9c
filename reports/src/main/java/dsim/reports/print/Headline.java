package dsim.reports.print;

import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import java.util.Optional;
import java.util.stream.Stream;

/** The first and last lines of a document, which the text and the HTML page share. */
final class Headline {

    private static final String CHANGED = "changed";

    private Headline() {}

    /** The line below the title: the fact with the label {@code question}, or the fact {@code changed}, which takes its place. */
    static Optional<String> question(Document document) {
        return facts(document)
                .filter(Headline::isQuestion)
                .map(fact -> (fact.label().equals(CHANGED) ? "Changed: " : "") + ValueText.withUnit(fact.value()))
                .findFirst();
    }

    /**
     * The verdict as people read it. A report of marks, which has the fact {@code studentGroups}, says "open" for "vacuous". A live run that
     * {@code hasReceived} something says "no result" for "unreachable", unless it {@code hasResult} from before it lost its partner.
     */
    static String verdict(Document document) {
        if (document.status() == Status.UNREACHABLE
                && isTrue(document, "hasReceived")
                && !isTrue(document, "hasResult")) {
            return "no result";
        }
        boolean hasMarks = facts(document).anyMatch(fact -> fact.key().equals("studentGroups"));
        return hasMarks && document.status() == Status.VACUOUS
                ? "open"
                : document.status().toString();
    }

    private static boolean isTrue(Document document, String key) {
        return facts(document)
                .anyMatch(fact -> fact.key().equals(key) && fact.value().equals(Value.of(true)));
    }

    private static Stream<Facts.Fact> facts(Document document) {
        return document.sections().stream()
                .filter(Facts.class::isInstance)
                .flatMap(facts -> ((Facts) facts).facts().stream());
    }

    static boolean isQuestion(Facts.Fact fact) {
        return fact.label().equals("question")
                || fact.key().isEmpty() && fact.label().equals(CHANGED);
    }

    /** Whether the document has passed only because its table {@code checks} is empty. People get no verdict then. */
    static boolean hasNoChecks(Document document) {
        return document.status() == Status.PASS
                && document.sections().stream()
                        .anyMatch(section -> section instanceof Table table
                                && table.key().equals("checks")
                                && table.rows().isEmpty());
    }

    /** Whether a section is the trail of a failure. */
    static boolean isTrail(Section section) {
        return section.key().equals("story");
    }
}
