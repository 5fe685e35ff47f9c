package dsim.scenarios.measure.compare;

import com.google.common.collect.ImmutableList;
import dsim.document.Column;
import dsim.document.Command;
import dsim.document.Emphasis;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.RecordedRun;
import dsim.scenarios.replay.StopAfter;
import dsim.scenarios.request.OldBehaviour;
import dsim.scenarios.request.RecordSource;
import dsim.scenarios.request.RecordingSource;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.RunLength;
import dsim.scenarios.request.SavedSource;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.storage.Results;
import dsim.trace.Digest;
import dsim.trace.EventWindow;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Puts a changed run beside the run without the change, over the same [Span].
public final class SavedComparison {

    private static final int METRICS_MAX = 3;
    private static final Results.Key VERDICT = Results.Key.of(Results.VERDICT);

    /// The sections with which the short answer ends, and the sections of the full report.
    private final List<Section> closing = new ArrayList<>();

    private final List<Section> sections = new ArrayList<>();
    private final List<String> sentences = new ArrayList<>();
    private final List<String> details = new ArrayList<>();
    private final List<Command> next = new ArrayList<>();
    private final Request request;
    private final UnchangedRun baseline;
    private final RunResult now;
    private final Results resultsNow;
    private final TraceSink interruption;

    private SavedComparison(Request request, RunResult now, TraceSink interruption) {
        this.request = request;
        Request saved =
                request.source() instanceof RecordSource record ? request.withSource(record.asSaved()) : request;
        this.baseline = new UnchangedRun(saved.unchanged(), request, now);
        this.now = now;
        this.resultsNow = Results.of(now);
        this.interruption = interruption;
    }

    /// Compares a run with the record or recording that it was made from. Returns a function that adds the result to
    /// the circumstances of a report.
    public static Consumer<Circumstances.Builder> of(Request request, RunResult now, TraceSink interruption) {
        if (!(request.source() instanceof SavedSource)) {
            return _ -> {};
        }
        SavedComparison comparison = new SavedComparison(request, now, interruption);
        Optional<String> ofFee = comparison.baseline.remark();
        if (ofFee.isPresent()) {
            comparison.sentences.add(ofFee.get());
            comparison.compareWith("the unchanged network", "unchanged", comparison.baseline.run(interruption));
        } else if (request.source() instanceof RecordSource record) {
            comparison.compare(record.run());
        } else if (request.source() instanceof RecordingSource recording && !request.isChanged()) {
            if (recording.isPartial()) {
                comparison.sentences.add(
                        "This run simulates all nodes, so it is not compared with the recording of one process.");
            } else {
                comparison.compareWith(
                        "the live run", "live run", recording.model().live());
            }
        } else {
            comparison.compareWith("the model without any change", "unchanged", comparison.baseline.run(interruption));
        }
        if (request.isChanged()) {
            OldBehaviour.of(request, now.scenario()).ifPresent(comparison::addIfItMatters);
        }
        return comparison::addTo;
    }

    /// Most corrections concern rare cases, so the old behaviour is mentioned only if the corrected run differs.
    private void addIfItMatters(OldBehaviour old) {
        Request corrected = old.corrected();
        if (corrected.compiles()
                && !ScenarioRun.evaluate(UnchangedRun.scenarioOf(corrected), interruption)
                        .digest()
                        .equals(now.digest())) {
            sentences.addAll(old.sentences());
            next.add(old.command());
        }
    }

    private void compareWith(String name, String heading, RunResult other) {
        Results results = Results.of(other);
        ComparedMetrics metrics = ComparedMetrics.of(now, results, resultsNow);
        if (request.source() instanceof RecordingSource recording) {
            metrics = metrics.ofRecording(recording.scenario(), now.scenario());
        }
        addTable(name, heading, Span.of(other), results, metrics);
    }

    /// The stored numbers serve only if they cover the same time, and if dsim still measures them in the same way.
    private void compare(RecordedRun saved) {
        Results stored = saved.stored().results();
        Span span =
                new Span((long) stored.number(Results.Key.of("virtualNanos")).orElse(0));
        boolean isCorrected =
                !saved.stored().origin().corrections(saved.scenario()).isEmpty();
        boolean isSame = saved.record().digest().equals(now.digest());
        Optional<RunResult> unchanged = Optional.empty();
        Digest digest = new Digest(); // the result of an evaluation has no checkpoints
        if (!baseline.accepts(span)) {
            unchanged = Optional.of(
                    ScenarioRun.evaluate(UnchangedRun.scenarioOf(baseline.withSameEnd()), digest, interruption));
            compareWith("the saved scenario", "unchanged", unchanged.get());
        } else if (!isSame && isCorrected && request.isChanged()) {
            compareWithRecord(Results.of(ScenarioRun.evaluate(saved.scenario(), interruption)), span);
        } else if (!isSame || !stored.changedIn(resultsNow).isEmpty()) {
            compareWithRecord(stored, span);
        }
        unchanged.ifPresent(run -> sentences.add("The saved run itself lasted " + RunText.time(span.nanos())
                + " instead of " + RunText.time(run.virtualNanos())
                + (stored.get(VERDICT).equals(run.outcome().toString())
                        ? "."
                        : ", and its verdict was " + stored.get(VERDICT) + ".")));
        if (isSame) {
            sentences.add("This run has the same events as the saved run.");
            return;
        }
        unchanged
                .filter(run -> !run.digest().equals(now.digest()))
                .ifPresentOrElse(
                        run -> addParting("the unchanged run", run.scenario(), digest.checkpoints()),
                        () -> addParting(
                                "the saved run",
                                saved.scenario(),
                                saved.record().marks()));
        Scenario anew = request.unchanged().end().isPresent()
                ? saved.scenario()
                : saved.reading().orThrow();
        List<String> causes = saved.stored().origin().causes(anew);
        if (!causes.isEmpty()
                && !ScenarioRun.evaluate(anew, interruption)
                        .digest()
                        .equals(saved.record().digest())) {
            sentences.add("Even without a change, the saved run would differ now (" + String.join("; ", causes) + ").");
        }
    }

    private void compareWithRecord(Results saved, Span span) {
        addTable("the saved run", "saved run", span, saved, ComparedMetrics.of(now, saved, resultsNow));
    }

    private void addParting(String name, Scenario other, Digest.Checkpoints marks) {
        Digest.Checkpoints.Span between = marks.firstDifference(now.marks());
        FirstDifference difference = FirstDifference.of(events(other, between), events(now.scenario(), between));
        if (difference.nanos().isPresent()) {
            details.add(difference.sentence(name, "this run"));
            sections.add(Facts.topLevel(new Facts.Fact(
                    "partsAtNanos", "", new Value.Time(difference.nanos().getAsLong()))));
        } else {
            details.add("The runs part after event " + Numbers.grouped(between.after()) + ".");
        }
    }

    /// Neither a record nor a result contains events, so the run is repeated, but only as far as they are needed.
    private ImmutableList<TraceEvent> events(Scenario scenario, Digest.Checkpoints.Span between) {
        EventWindow window = new EventWindow(between.after(), between.upTo());
        ScenarioRun.judge(scenario, window, new StopAfter(between::upTo), interruption);
        return window.events();
    }

    /// If a recorded market offers nothing in either run, the short answer leaves out the comparison of zeros.
    private void addTable(String name, String heading, Span span, Results other, ComparedMetrics metrics) {
        Table.Builder table = Table.titled(
                "comparison",
                "Compared with " + name + ", " + span.beside(Span.of(now)),
                Column.words("name", ""),
                Column.words("", "result"),
                Column.words("saved", heading),
                Column.words("now", "this run"));
        table.row("verdict", "verdict", other.shown(VERDICT), now.outcome().toString());
        metrics.leading(METRICS_MAX)
                .forEach(metric -> table.row(metric.name(), metric.label(), metric.a(), metric.b()));
        sections.add(table.build());
        span.warning(Span.of(now)).ifPresent(sentences::add);
        if (request.source() instanceof RecordSource
                || !metrics.beginsWithZeros()
                || !other.get(VERDICT).equals(resultsNow.get(VERDICT))) {
            closing.add(table.build());
            ComparedMetrics.caveat(metrics.leading(METRICS_MAX), other, resultsNow)
                    .ifPresent(sentences::add);
            List<String> options = changingOptions();
            if (options.size() > 1) {
                sentences.add("The comparison does not separate these changes: " + String.join(", ", options) + ".");
            }
        }
    }

    /// The options by which the user has changed the saved run. Another end applies to both compared runs.
    private List<String> changingOptions() {
        List<Edit> shared = baseline.sharedEdits();
        Stream<String> ofEdits = request.newEdits().stream()
                .filter(edit -> !shared.contains(edit))
                .filter(edit -> edit.author() == Edit.Author.USER && !RunLength.isSetBy(edit))
                .map(edit -> edit.given().option().equals(Edit.SET)
                        ? Edit.SET + " " + edit.path()
                        : edit.given().option());
        boolean hasOtherSeed = request.seed().isPresent()
                && request.source() instanceof SavedSource saved
                && !saved.scenario().seed().equals(now.scenario().seed());
        return Stream.concat(ofEdits, hasOtherSeed ? Stream.of("--seed") : Stream.empty())
                .distinct()
                .toList();
    }

    private void addTo(Circumstances.Builder report) {
        report.opening(Emphasis.PLAIN.of(sentences).closingWith(closing)).opening(Emphasis.DETAIL.of(details));
        sections.forEach(report::remark);
        next.forEach(report::next);
    }
}
