package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.document.Column;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Map;

/// The results of the checks in the report of a run.
record ReportChecks(RunResult result) {

    Table table() {
        return Table.of("checks", result.verdicts().isEmpty() ? "" : "Checks", result.verdicts())
                .words("holds", "", Verdict::holds)
                .words("", "result", verdict -> verdict.isVacuous() ? "vacuous" : verdict.holds())
                .words("name", "check", Verdict::name)
                .numbers("at", "", verdict -> new Value.Time(verdict.atNanos()))
                .words(
                        "node",
                        "",
                        verdict -> verdict.node().equals(TraceEvent.noNode())
                                ? Value.NONE
                                : Value.of(verdict.node().host()))
                .words("vacuous", "", Verdict::isVacuous)
                .with(Column.below("says", "observed"), RunText::explanation)
                .build();
    }

    /// The evidence of each check, for JSON.
    Section judged() {
        List<Map<String, ?>> checks = Lists.transform(
                result.verdicts(),
                verdict -> ImmutableMap.of("judged", verdict.judged().map(ReportChecks::fields)));
        return new Value.Fields(() -> ImmutableMap.of("checks", checks)).asSection();
    }

    private static Map<String, ?> fields(Judged judged) {
        return ImmutableMap.of(
                "count", judged.count(),
                "of", judged.noun(),
                "leftOut", Lists.transform(judged.leftOut(), Address::host));
    }
}
