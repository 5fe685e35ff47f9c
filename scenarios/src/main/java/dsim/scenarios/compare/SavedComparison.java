package dsim.scenarios.compare;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Hint;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.RecordedRun;
import dsim.scenarios.replay.StopAfter;
import dsim.scenarios.request.RecordSource;
import dsim.scenarios.request.RecordingSource;
import dsim.scenarios.request.Request;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.stored.Results;
import dsim.trace.Digest;
import dsim.trace.EventWindow;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Puts a run of a saved scenario beside the saved run. */
public final class SavedComparison {

    private static final int METRICS_MAX = 3;

    /** Reports and the models of live runs round the end of a run to a millisecond. */
    private static final long ROUNDING_NANOS = 1_000_000;

    private final List<Section> sections = new ArrayList<>();
    private final List<String> sentences = new ArrayList<>();
    private final RunResult now;
    private final TraceSink interruption;

    private SavedComparison(RunResult now, TraceSink interruption) {
        this.now = now;
        this.interruption = interruption;
    }

    /** Compares a run with the record or recording that it was made from. Returns a function that adds the result to a report. */
    public static UnaryOperator<Document> of(Request request, RunResult now, TraceSink interruption) {
        SavedComparison comparison = new SavedComparison(now, interruption);
        if (request.source() instanceof RecordingSource recording) {
            RunResult live = recording.model().live();
            Results results = Results.of(live);
            comparison.addTable(
                    results,
                    ComparedMetrics.of(now, results, Results.of(now)).ofRecording(live.scenario(), now.scenario()));
            comparison.sentences.add(
                    "The saved run was live, and this run is its model, so their events differ from the start.");
        } else if (request.source() instanceof RecordSource record) {
            comparison.compare(record.run());
        } else {
            return UnaryOperator.identity();
        }
        return comparison::addTo;
    }

    private void compare(RecordedRun saved) {
        Results results = saved.stored().results();
        if (saved.record().digest().equals(now.digest())) {
            sentences.add("This run has the same events as the saved run.");
            if (!results.changedIn(Results.of(now)).isEmpty()) {
                compareResults(results);
            }
            return;
        }
        compareResults(results);
        Digest.Checkpoints.Span span = saved.record().marks().firstDifference(now.marks());
        Parting parting = Parting.of(events(saved.scenario(), span), events(now.scenario(), span));
        if (parting.nanos().isPresent()) {
            sentences.add(parting.sentence("the saved run", "this run"));
            sections.add(Facts.of(
                    "",
                    "",
                    new Facts.Fact(
                            "partsAtNanos", "", new Value.Time(parting.nanos().getAsLong()))));
        } else {
            sentences.add("The runs part after event " + Numbers.grouped(span.after()) + ".");
        }
        List<String> causes = saved.stored().origin().causes(saved.scenario());
        if (!causes.isEmpty()
                && !ScenarioRun.evaluate(saved.scenario(), interruption)
                        .digest()
                        .equals(saved.record().digest())) {
            sentences.add("Even without a change, the saved run would differ now (" + String.join("; ", causes) + ").");
        }
    }

    /** A record contains no events, so the run is repeated, but only as far as the span. */
    private ImmutableList<TraceEvent> events(Scenario scenario, Digest.Checkpoints.Span span) {
        EventWindow window = new EventWindow(span.after(), span.upTo());
        ScenarioRun.evaluate(scenario, window, new StopAfter(span::upTo), interruption);
        return window.events();
    }

    private void compareResults(Results saved) {
        addTable(saved, ComparedMetrics.of(now, saved, Results.of(now)));
    }

    private void addTable(Results saved, ComparedMetrics metrics) {
        Table.Builder table = Table.titled(
                "comparison",
                "Compared with the saved run",
                Column.words("name", ""),
                Column.words("", "result"),
                Column.words("saved", "saved run"),
                Column.words("now", "this run"));
        table.row(
                "verdict",
                "verdict",
                saved.shown(Results.Key.of(Results.VERDICT)),
                now.outcome().toString());
        metrics.leading(METRICS_MAX)
                .forEach(metric -> table.row(metric.name(), metric.label(), metric.a(), metric.b()));
        saved.number(Results.Key.of("virtualNanos")).ifPresent(nanos -> compareLengths((long) nanos));
        sections.add(table.build());
    }

    /** Many metrics grow with the length of a run, and an added fault lengthens the run. */
    private void compareLengths(long savedNanos) {
        String before = RunReport.time(savedNanos);
        String after = RunReport.time(now.virtualNanos());
        if (Math.abs(now.virtualNanos() - savedNanos) > ROUNDING_NANOS) {
            sentences.add("This run lasts " + after + " of virtual time, and the saved run " + before + ".");
        }
    }

    private Document addTo(Document report) {
        ImmutableList<String> said = ImmutableList.copyOf(sentences);
        Hint closing = new Hint.Closing(ImmutableList.<Section>builder()
                .addAll(sections)
                .add(new Paragraphs("", "", said))
                .build());
        return new Document(
                report.title(),
                report.status(),
                report.summary(),
                ImmutableList.<Section>builder()
                        .add(new Answer(said, ImmutableList.of()), closing)
                        .addAll(report.sections())
                        .addAll(sections)
                        .build(),
                report.data(),
                report.next());
    }
}
