package dsim.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The order and the selection of statements. Each sentence is named after its role.
class ShortFormTest {

    private static final Answer ALL = Answer.in(List.of(
            Emphasis.DETAIL.of("detail"),
            Answer.of("plain"),
            Emphasis.CONCLUSION.of("conclusion"),
            Emphasis.OBSTACLE.of("obstacle"),
            Answer.problem("problem")));

    private static Section paragraph(String key, String text) {
        return new Paragraphs(key, "", ImmutableList.of(text));
    }

    private static Document report(Section... sections) {
        return Document.of("", Status.PASS, "", List.of(sections));
    }

    private static List<String> shown(Document report) {
        return ShortForm.of(report).orElseThrow().sections().stream()
                .flatMap(section -> ((Paragraphs) section).paragraphs().stream())
                .toList();
    }

    @Test
    void beginsAPassWithItsConclusionAndKeepsTheOrderOfTheRest() {
        assertEquals(
                List.of("conclusion", "detail", "plain", "obstacle", "problem"),
                ShortForm.ordered(ALL, true).sentences());
    }

    @Test
    void beginsAnyOtherRunWithItsReasonAndItsProblems() {
        Answer answer = Answer.in(List.of(ALL, Emphasis.FAILURE.of("failure"), Answer.of("problem")));

        assertEquals(
                List.of("failure", "obstacle", "problem", "conclusion", "detail", "plain"),
                ShortForm.ordered(answer, false).sentences());
    }

    @Test
    void hidesSentencesWithoutLosingThem() {
        assertEquals(List.of("plain", "conclusion", "obstacle", "problem"), shown(report(ALL)));
        assertEquals(List.of("conclusion", "obstacle", "problem"), shown(report(ShortForm.withoutPlain(ALL))));
        assertEquals(List.of("obstacle", "problem"), shown(report(ShortForm.afterFailure(ALL))));
        assertEquals(List.of("detail", "plain", "conclusion"), ShortForm.details(ShortForm.afterFailure(ALL)));
        assertEquals(List.of("obstacle", "problem"), ShortForm.mainSentences(ShortForm.afterFailure(ALL)));
    }

    @Test
    void keepsOnlyTheObstaclesOfARunThatWasCutShort() {
        assertEquals(List.of("obstacle"), ShortForm.obstacles(ALL).sentences());
    }

    @Test
    void takesTheFirstSentenceThatIsNoProblemForAMissingConclusion() {
        Answer unmarked = Answer.in(List.of(Answer.problem("problem"), Answer.of("first", "second")));

        assertEquals(
                List.of("problem", "first"), shown(report(ShortForm.withoutPlain(ShortForm.concluding(unmarked)))));
        assertEquals(ALL, ShortForm.concluding(ALL));
    }

    @Test
    void addsNoSecondConclusionAndMakesNoneOfAProblem() {
        Answer marked = Answer.in(List.of(Answer.of("plain"), Emphasis.CONCLUSION.of("conclusion")));
        Answer problem = Answer.problem("problem");

        assertEquals(marked, ShortForm.concluding(marked));
        assertEquals(problem, ShortForm.concluding(problem));
    }

    @Test
    void dropsOnlyTheSentenceThatTheStoryTells() {
        assertEquals(
                List.of("detail", "plain", "conclusion", "obstacle"),
                ShortForm.notRepeating(ALL, "problem").sentences());
    }

    @Test
    void showsEachSentenceOnceAndInItsPlace() {
        Document report = report(
                Answer.of("last").closingWith(List.of(paragraph("", "comparison"))),
                paragraph("other", "not shown"),
                paragraph(Paragraphs.WARNINGS, "warning"),
                Answer.of("leading", "below").showing(paragraph("", "evidence")).leadingWith(1));

        assertEquals(List.of("leading", "evidence", "warning", "below", "comparison", "last"), shown(report));
        assertEquals(
                List.of("last", "leading", "below"),
                Answer.in(report.sections()).sentences());
    }

    @Test
    void prefersTheWarningsThatWereChosenForIt() {
        Document report = report(paragraph(Paragraphs.WARNINGS, "all"), Answer.of())
                .presented(plain -> plain.withShortWarnings(paragraph("", "needed")));

        assertEquals(List.of("needed"), shown(report));
    }

    @Test
    void needsAnAnswer() {
        assertEquals(Optional.empty(), ShortForm.of(report(paragraph("", "text"))));
    }
}
