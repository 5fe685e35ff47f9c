package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Orders the statements of an answer by their roles, and selects the short form of a report. No printer selects
/// anything itself.
///
/// @param sections the sections between the title and the verdict, in their order
public record ShortForm(ImmutableList<Section> sections) {

    /// The short form of a report; empty if the report has no answer.
    public static Optional<ShortForm> of(Document report) {
        if (report.sections().stream().noneMatch(Answer.class::isInstance)) {
            return Optional.empty();
        }
        Answer answer = Answer.in(report.sections());
        return Optional.of(new ShortForm(ImmutableList.<Section>builder()
                .addAll(answer.evidence())
                .addAll(warnings(report).stream().toList())
                .add(new Paragraphs("", "", texts(answer, each -> !each.isPlaced() && !isDetail(each))))
                .addAll(answer.closing())
                .build()));
    }

    private static Optional<Section> warnings(Document report) {
        return report.presentation()
                .shortWarnings()
                .or(() -> report.sections().stream()
                        .filter(section -> section.key().equals(Paragraphs.WARNINGS))
                        .findFirst());
    }

    /// The sentences that a page shows at its top.
    public static ImmutableList<String> mainSentences(Answer answer) {
        return texts(answer, each -> !isDetail(each));
    }

    /// The sentences that only the whole report shows.
    public static ImmutableList<String> details(Answer answer) {
        return texts(answer, ShortForm::isDetail);
    }

    private static boolean isDetail(Statement statement) {
        return statement.role() == Emphasis.DETAIL;
    }

    private static ImmutableList<String> texts(Answer answer, Predicate<Statement> isWanted) {
        return answer.statements().stream()
                .filter(isWanted)
                .map(Statement::text)
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether an answer marks one of its sentences as the conclusion.
    public static boolean hasConclusion(Answer answer) {
        return answer.statements().stream().anyMatch(each -> each.role() == Emphasis.CONCLUSION);
    }

    /// Returns an answer that has a conclusion. If it marks none, its first sentence that is no problem is taken.
    public static Answer concluding(Answer answer) {
        List<Statement> statements = new ArrayList<>(answer.statements());
        for (int i = 0; i < statements.size() && !hasConclusion(answer); i++) {
            if (!statements.get(i).role().isAlarming()) {
                if (!isDetail(statements.get(i))) {
                    statements.set(i, statements.get(i).as(Emphasis.CONCLUSION));
                }
                break;
            }
        }
        return answer.with(statements);
    }

    /// Orders the answer of a whole run, and drops repetitions. The conclusion comes first. But if the run has not
    /// passed, the reason and then the problems precede it.
    public static Answer ordered(Answer answer, boolean hasPassed) {
        Comparator<Statement> order = Comparator.comparingInt(statement -> switch (statement.role()) {
            case FAILURE -> 0;
            case PROBLEM, OBSTACLE -> hasPassed ? 3 : 1;
            case CONCLUSION -> 2;
            case PLAIN, DETAIL -> 3;
        });
        List<Statement> sorted = new ArrayList<>(answer.statements());
        sorted.sort(order);
        Set<String> said = new HashSet<>();
        sorted.removeIf(statement -> !said.add(statement.text()));
        return answer.with(sorted);
    }

    /// Turns the plain sentences into details, so that the reason of a verdict is not lost among them.
    public static Answer withoutPlain(Answer answer) {
        return demoted(answer, role -> role == Emphasis.PLAIN);
    }

    /// Turns all but the problems into details, because the story of a failure takes the place of the conclusion.
    public static Answer afterFailure(Answer answer) {
        return demoted(answer, role -> !role.isAlarming());
    }

    private static Answer demoted(Answer answer, Predicate<Emphasis> isDemoted) {
        return answer.with(Lists.transform(
                answer.statements(), each -> isDemoted.test(each.role()) ? each.as(Emphasis.DETAIL) : each));
    }

    /// The obstacles alone, for a run that a limit has cut short. The other sentences would describe unfinished work as
    /// a result.
    public static Answer obstacles(Answer answer) {
        return Emphasis.OBSTACLE.of(texts(answer, each -> each.role() == Emphasis.OBSTACLE));
    }

    /// Returns an answer without a sentence that the story of a failure tells already.
    public static Answer notRepeating(Answer answer, String told) {
        return answer.with(answer.statements().stream()
                .filter(each -> !each.text().equals(told))
                .toList());
    }
}
