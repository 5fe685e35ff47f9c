package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Listing;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.live.Step;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.Replay;
import dsim.scenarios.run.record.RunRecord;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.storage.Results;
import dsim.scenarios.storage.StoredRecord;
import dsim.trace.Digest;
import java.util.List;
import java.util.MissingResourceException;
import java.util.Optional;

/// Builds the report of a replay that differs from its record.
public final class ReplayReport {

    /// The number of effects shown before and after the first difference.
    private static final int CONTEXT = 3;

    private ReplayReport() {}

    /// The report for a simulated run.
    public static Document of(Verification verification) {
        Replay replay = verification.replay();
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.add(Facts.topLevel(
                Facts.fact(
                        "recorded", run(replay.record().marks(), replay.record().digest())),
                Facts.fact("now", run(replay.again().marks(), replay.again().digest())),
                Facts.fact(
                        "by", RecordedRun.versions(verification.run().stored().origin()))));
        if (verification.run().stored().origin().programs().isPresent()) {
            sections.add(verified(false, "no: the replay differs from the record"));
        }
        Divergence divergence = verification.run().beside(replay.again());
        sections.addAll(divergence.sections());
        sections.add(new Paragraphs("corrected", "Corrected results", verification.correctedResults()));
        String name = replay.record().plan().name();
        if (replay.difference().isPresent()
                && verification.run().log().isPresent()
                && replay.logDifference().isEmpty()) {
            return document(
                    name,
                    "all " + Numbers.grouped(replay.again().events())
                            + " events of the log recur at their times and nodes, but the digest differs",
                    sections.build(),
                    divergence);
        }
        replay.difference()
                .or(replay::logDifference)
                .ifPresent(difference -> sections.add(
                        new Listing("recordedEvents", "Recorded events", difference.recorded()),
                        new Listing("eventsNow", "Events now", difference.again())));
        return document(
                name,
                replay.difference()
                        .map(ReplayReport::first)
                        .or(verification::difference)
                        .orElseThrow(),
                sections.build(),
                divergence);
    }

    /// Reports the stored results of a record that cannot be replayed, because its algorithm lacks some data.
    public static Document ofStored(RecordedRun run, MissingResourceException missing) {
        Results results = run.stored().results();
        Facts facts = Facts.topLevel(
                Facts.fact("recorded", run(run.record().marks(), run.record().digest())),
                Facts.fact("by", RecordedRun.versions(run.stored().origin())),
                Facts.fact("needs", missing.getKey()));
        List<Results.Key> keys = results.values().keySet().stream()
                .filter(key -> !results.get(key).equals(Optional.empty()))
                .toList();
        Table values = Table.of("results", "Recorded results", keys)
                .words("name", "name", key -> key)
                .numbers("recorded", "recorded", results::shown)
                .build();
        return Document.of(
                run.record().plan().name() + ": the record, without a replay",
                Status.INCONCLUSIVE,
                "these are the stored results; the replay that would verify them needs data that are missing",
                List.of(facts, values));
    }

    /// Reports the stored results of a record whose programs have not run to the end. The tables have the keys of a
    /// [Divergence], so that a script reads both reports in the same way.
    public static Document ofUnverified(StoredRecord stored) throws BrokenRecordException {
        RunRecord record = RunRecord.parse(stored.text());
        Facts facts = Facts.topLevel(
                Facts.fact("recorded", run(record.marks(), record.digest())),
                Facts.fact("by", RecordedRun.versions(stored.origin())));
        return Document.of(
                record.plan().name() + ": the record, without a replay",
                Status.INCONCLUSIVE,
                "the stored verdict is " + stored.results().get(Results.Key.of(Results.VERDICT))
                        + "; only a replay of the programs can verify it",
                ImmutableList.<Section>builder()
                        .add(facts, verified(false, "no: the programs were not replayed"))
                        .addAll(Divergence.tables(Optional.of(stored.results().withoutIdleMetrics()), Optional.empty()))
                        .build());
    }

    /// Says whether a replay has confirmed the stored results.
    static Facts verified(boolean isVerified, String inWords) {
        return Facts.topLevel(new Facts.Fact("verified", "", isVerified), new Facts.Fact("", "verified", inWords));
    }

    private static Document document(String name, String summary, List<Section> sections, Divergence divergence) {
        return new Document(
                name + ": the replay differs from the record",
                Status.DIVERGED,
                summary,
                ImmutableList.<Section>builder()
                        .addAll(sections)
                        .add(divergence
                                .answer()
                                .showing(sections.stream()
                                        .filter(Listing.class::isInstance)
                                        .toArray(Section[]::new)))
                        .build(),
                Optional.of(divergence.metrics()),
                ImmutableList.of());
    }

    private static Value run(Digest.Checkpoints marks, String digest) {
        return Value.of(Numbers.grouped(marks.events()) + " events, digest " + digest);
    }

    private static String first(Replay.Difference difference) {
        long first = difference.after() + 1;
        if (difference.upTo() == difference.after()) {
            return "all " + difference.after() + " events are the same, but not the digest";
        } else if (difference.upTo() == first) {
            return "the first different event is event " + first;
        }
        return "the first different event is one of events " + first + " to " + difference.upTo()
                + "; a record with an event log (run --log json --out DIR) names it";
    }

    /// The report for a live run.
    public static Document of(ReplayedRecording replay, Divergence divergence) {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.add(Facts.topLevel(
                Facts.fact(
                        "recorded",
                        Numbers.counted(replay.steps(), "step") + " in "
                                + RunText.time(divergence.again().virtualNanos()) + ", "
                                + replay.brokenOff().orElse("digest " + divergence.digest())),
                Facts.fact(
                        "now",
                        Numbers.counted(replay.steps() - replay.skipped(), "step")
                                + (replay.skipped() == 0 ? "" : " (the others no longer fit the run)") + ", digest "
                                + divergence.again().digest()),
                Facts.fact("by", RecordedRun.versions(divergence.origin()))));
        if (replay.isModified()) {
            sections.add(Facts.topLevel(Facts.fact("why", "the record was modified")));
        } else {
            sections.addAll(divergence.sections()).add(effects(replay));
        }
        replay.difference().ifPresent(difference -> sections.addAll(step(difference)));
        return document(
                "LIVE REPLAY " + replay.recording().plan().name(),
                replay.difference()
                        .map(difference -> "the first different step is step " + Numbers.grouped(difference.number()))
                        .orElse("all steps are the same, but not the digest"),
                sections.build(),
                divergence);
    }

    private static Table effects(ReplayedRecording replay) {
        return Table.of(
                        "effects",
                        "Effects of all steps",
                        Sets.union(
                                replay.recordedEffects().elementSet(),
                                replay.effects().elementSet()))
                .words("name", "effect", kind -> kind)
                .numbers("recorded", "recorded", replay.recordedEffects()::count)
                .numbers("now", "now", replay.effects()::count)
                .build();
    }

    private static ImmutableList<Section> step(ReplayedRecording.Difference difference) {
        Step recorded = difference.recorded();
        return ImmutableList.of(
                Facts.topLevel(Facts.fact(
                        "step", recorded.node() + " at " + RunText.time(recorded.atNanos()) + ": " + recorded.input())),
                new Listing(
                        "recordedEffects",
                        "Recorded effects",
                        around(recorded.effects(), difference.at(), CONTEXT + 1, "effect")),
                new Listing(
                        "effectsNow",
                        "Effects now",
                        around(difference.again().effects(), difference.at(), CONTEXT + 1, "effect")));
    }

    /// Lines around a difference, which is marked.
    ///
    /// @param at the index of the different line
    /// @param noun of a line, if there is none at that index
    public static ImmutableList<String> around(List<String> lines, int at, int after, String noun) {
        ImmutableList.Builder<String> around = ImmutableList.builder();
        for (int i = Math.max(0, at - CONTEXT); i < Math.min(lines.size(), at + after); i++) {
            around.add((i == at ? "> " : "  ") + lines.get(i));
        }
        if (at >= lines.size()) {
            around.add("> no further " + noun);
        }
        return around.build();
    }

    /// Gives a report the verdict of the recorded run, worded so that nobody takes a failed run for a failed replay.
    public static Document withVerdictOfRun(Document report, String summary) {
        return report.withVerdict(report.status(), "the recorded run: " + summary);
    }
}
