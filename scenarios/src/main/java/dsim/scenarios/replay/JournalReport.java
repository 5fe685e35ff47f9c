package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Numbers;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.storage.Build;
import dsim.scenarios.storage.Origin;
import dsim.scenarios.storage.StoredJournal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Shows the runs in the journal of a sweep. They cannot be repeated from it: it holds only a hash of their scenario.
public final class JournalReport {

    private JournalReport() {}

    /// The report on a journal. Its data has a row for each metric of each run.
    ///
    /// @throws BrokenRecordException if the journal is invalid, or of a later release than the reader
    public static Document of(Path file, Build reader) throws IOException, BrokenRecordException {
        Origin origin;
        try (InputStream content = Files.newInputStream(file)) {
            origin = StoredJournal.origin(content);
        }
        origin.requireReadableBy(reader);
        List<RunSummary> runs = new ArrayList<>();
        Table.Builder metrics = Table.titled(
                "metrics",
                "Metrics",
                Column.words("seed", "seed"),
                Column.words("digest", "digest"),
                Column.words("name", "name"),
                Column.numbers("value", "value", ""));
        try (InputStream content = Files.newInputStream(file)) {
            for (Iterator<Map<?, ?>> stored = StoredJournal.runs(content).iterator(); stored.hasNext(); ) {
                runs.add(RunSummary.parse(stored.next()));
            }
        }
        for (RunSummary run : runs) {
            run.metrics()
                    .forEach((name, value) ->
                            metrics.row(RunReport.seed(run.seed()), run.digest(), name, Value.of(value, 3)));
        }
        Table table = Table.of("runs", "Runs", runs)
                .words("seed", "seed", run -> RunReport.seed(run.seed()))
                .words("verdict", "verdict", RunSummary::outcome)
                .numbers("events", "events", RunSummary::events)
                .words("digest", "digest", RunSummary::digest)
                .with(
                        Column.below("failed", "failed"),
                        run -> run.failed().stream()
                                .map(failure -> failure.check() + ": " + failure.says())
                                .collect(Collectors.joining("; ")))
                .build();
        return new Document(
                "Journal of " + Numbers.counted(runs.size(), "run") + " by " + origin,
                Status.INCONCLUSIVE,
                "not repeated: a journal does not contain its scenario; 'sweep' runs it again",
                ImmutableList.of(table, answer(runs)),
                Optional.of(metrics.build()),
                ImmutableList.of());
    }

    private static Answer answer(List<RunSummary> runs) {
        List<RunSummary> others =
                runs.stream().filter(run -> run.outcome() != Status.PASS).toList();
        return Answer.of("In the journal, " + Numbers.grouped(runs.size() - others.size()) + " of "
                        + Numbers.counted(runs.size(), "run") + " passed.")
                .showing(Table.of("", "Runs that did not pass", others)
                        .words("", "seed", run -> RunReport.seed(run.seed()))
                        .words("", "verdict", RunSummary::outcome)
                        .words(
                                "",
                                "failed checks",
                                run -> run.failed().stream()
                                        .map(failure -> failure.check())
                                        .collect(Collectors.joining(", ")))
                        .build());
    }
}
