package dsim.scenarios.cli.output;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.request.Request;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.record.RunPlan;
import dsim.scenarios.run.record.RunRecord;
import dsim.scenarios.storage.EditHistory;
import dsim.scenarios.storage.StoredRecord;
import dsim.scenarios.workspace.BuildVersion;
import java.util.Optional;

/// Builds the record of a simulated run, for `run`, `hunt` and `explore`.
///
/// @param reading the valid scenario of the request
public record RecordBuilder(Console console, Request request, ParseResult reading) {

    public RunPlan plan() {
        String definition = reading.definition().orElseThrow();
        return new RunPlan(reading.orThrow().name(), BuildVersion.number(), definition, request.end());
    }

    /// The content of the record's file.
    String text(RunResult result, long wallMillis) {
        EditHistory history = new EditHistory(
                request.allEdits(),
                reading.draft().orElseThrow().text(),
                request.allEdits().isEmpty() ? Optional.empty() : request.original());
        RunRecord run = RunRecord.of(plan(), result);
        return StoredRecord.print(
                console.build(), run, request.changes(), history, reading.setAside(), result, wallMillis);
    }

    /// The record for the run's page. It lacks the real time, so that the same run gives the same page.
    public EmbeddedRecord forPage(RunResult result) {
        return EmbeddedRecord.of(text(result, 0), reading.orThrow(), request.original());
    }
}
