package dsim.scenarios.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.ShortForm;
import dsim.document.Statement;
import dsim.document.Status;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.report.RunReport;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementRolesTest {

    @ParameterizedTest
    @CsvSource({
        "bully-leader-crash; seed=42, PASS",
        "'bully-leader-crash; expect=[{metric: messages.sent, max: 1}]', FAIL",
        "'bully-leader-crash; faults=[{at: 5s, for: 20s, crash: p7}, {at: 6s, crash: p7}]', VACUOUS"
    })
    void keepsTheRemarksOfALabInTheShortFormOnlyAfterAPass(String scenario, Status status) {
        RunResult run = ScenarioRun.of(ChangedScenario.of(scenario));
        List<String> remarks = Answer.in(run.sections()).statements().stream()
                .filter(statement -> statement.role() == Emphasis.PLAIN)
                .map(Statement::text)
                .skip(1) // may become the conclusion
                .toList();

        Answer answer = Answer.in(new RunReport(run).document().sections());

        assertThat(run.outcome()).isEqualTo(status);
        assertThat(remarks).isNotEmpty();
        assertThat(status == Status.PASS ? ShortForm.mainSentences(answer) : ShortForm.details(answer))
                .containsAll(remarks);
    }
}
