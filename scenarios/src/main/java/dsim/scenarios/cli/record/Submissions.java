package dsim.scenarios.cli.record;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Status;
import dsim.document.Table;
import dsim.random.Seed;
import dsim.scenarios.cli.console.BuildVersion;
import dsim.scenarios.cli.console.CodeFingerprint;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.cli.roster.StudentList;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ProgramPaths;
import dsim.scenarios.compile.SetAside;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.RunPlan;
import dsim.scenarios.run.RunRecord;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.stored.Origin;
import dsim.scenarios.stored.Results;
import dsim.scenarios.stored.StoredRecord;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreeDifference;
import dsim.scenarios.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Verifies submitted records against an assigned scenario. Only the seed may differ. */
public final class Submissions {

    private final Console console;
    private final String expected;
    private final ScenarioSource source;
    private final ProgramConsent consent;

    /** Creates a verification against a scenario, named as for {@code run}. */
    public Submissions(Console console, String expected, ProgramConsent consent) {
        this.consent = consent;
        this.console = console;
        this.expected = expected;
        this.source = new ScenarioSource(console);
    }

    /**
     * The result for one record.
     *
     * @param status passed if accepted, failed if rejected, and inconclusive if this version cannot tell
     * @param reason a clause; empty if the record is accepted without a remark
     */
    private record Finding(Status status, String reason) {

        static final Finding ACCEPTED = new Finding(Status.PASS, "");
        static final Finding MODIFIED = rejected("the record was modified");

        static Finding rejected(String reason) {
            return new Finding(Status.FAIL, reason);
        }

        static Finding unverifiable(Origin origin, String why) {
            return new Finding(
                    Status.INCONCLUSIVE, "not verifiable by this version: " + why + "; verify it with " + origin);
        }
    }

    private record Row(String record, String seed, Finding finding) {

        /** This row with an objection to its seed, unless it is rejected already. */
        Row flagged(String objection, boolean rejects) {
            String reason = finding.reason().isEmpty() ? objection : finding.reason() + "; " + objection;
            return finding.status() == Status.FAIL
                    ? this
                    : new Row(record, seed, new Finding(rejects ? Status.FAIL : finding.status(), reason));
        }
    }

    /** Replays all records and reports one row for each, and for each student without a record. */
    public Document report(List<Path> records, Optional<StudentList> students) throws IOException {
        ParseResult reading = read(Optional.empty());
        if (reading.scenario().isEmpty()) {
            throw new UsageException(
                    "'" + expected + "' is invalid",
                    reading.problemReport().lines().collect(ImmutableList.toImmutableList()));
        }
        if (reading.orThrow().hasPrograms()) {
            consent.require(expected);
        }
        List<Row> rows = new ArrayList<>();
        for (Path record : records) {
            rows.add(row(record, reading.orThrow().name()));
        }
        SeedOwners owners = new SeedOwners(students);
        rows.forEach(row -> owners.add(row.record(), row.seed()));
        String common = reading.orThrow().seed().text(); // a whole class may be told to run the scenario as it is
        rows.replaceAll(row -> owners.objection(row.record(), row.seed())
                .map(objection -> row.flagged(
                        objection, students.isPresent() || !row.seed().equals(common)))
                .orElse(row));
        List<Seed> missing = owners.missing();
        missing.forEach(
                seed -> rows.add(new Row("", seed.text(), Finding.rejected("missing: no record has this seed"))));
        Optional<SeedOwners> names = students.map(list -> owners);
        Multiset<Status> counts = ImmutableMultiset.copyOf(
                Lists.transform(rows, row -> row.finding().status()));
        int unverifiable = counts.count(Status.INCONCLUSIVE);
        return new Document(
                "Records of " + reading.orThrow().name(),
                Stream.of(Status.FAIL, Status.INCONCLUSIVE)
                        .filter(counts::contains)
                        .findFirst()
                        .orElse(Status.PASS),
                counts.count(Status.PASS) + " of " + records.size() + " records accepted"
                        + (missing.isEmpty() ? "" : ", " + missing.size() + " missing")
                        + (unverifiable == 0 ? "" : ", " + unverifiable + " not verifiable by this version"),
                ImmutableList.of(table("", rows, names, Submissions::shown), answer(rows, names)),
                Optional.of(table("records", rows, names, status -> status == Status.PASS)),
                ImmutableList.of());
    }

    private static Object shown(Status status) {
        return status == Status.INCONCLUSIVE ? "open" : status == Status.PASS;
    }

    /** The short form lists only the records that need the teacher's attention. */
    private static Answer answer(List<Row> rows, Optional<SeedOwners> names) {
        List<Row> remarked = rows.stream()
                .filter(row -> !row.finding().equals(Finding.ACCEPTED))
                .toList();
        return Answer.of("A record is accepted if it is a run of this scenario, replays as identical, and passes.")
                .showing(table("", remarked, names, Submissions::shown));
    }

    private static Table table(
            String key, List<Row> rows, Optional<SeedOwners> names, Function<Status, Object> result) {
        Table.Columns<Row> table = Table.of(key, "Records", rows)
                .words("record", "record", Row::record)
                .words("seed", "seed", Row::seed);
        names.ifPresent(owners -> table.words(
                "student", "student", row -> owners.student(row.seed()).orElse("")));
        return table.words(
                        "isAccepted",
                        "result",
                        row -> result.apply(row.finding().status()))
                .with(Column.below("reason", "reason"), row -> row.finding().reason())
                .build();
    }

    private ParseResult read(Optional<String> seed) {
        return source.read(expected, new Overrides(ImmutableList.of(), seed, console.environment()));
    }

    private Row row(Path record, String name) throws IOException {
        String seed = "";
        try {
            StoredRecord stored = RecordedRun.open(console, record);
            seed = tree(String.valueOf(stored.fields().get("definition")))
                    .flatMap(definition -> definition.text("seed"))
                    .orElse("");
            return new Row(record.toString(), seed, check(record, stored, name, seed));
        } catch (BrokenRecordException | UsageException e) {
            return new Row(record.toString(), seed, Finding.rejected(String.valueOf(e.getMessage())));
        }
    }

    private Finding check(Path record, StoredRecord stored, String name, String seed)
            throws BrokenRecordException, IOException {
        if (stored.origin().isLaterThan(CodeFingerprint.of(console.algorithms()))) {
            return Finding.unverifiable(stored.origin(), "it was written by a later release");
        } else if (stored.isModified()) {
            return Finding.MODIFIED;
        }
        RunPlan plan = RunRecord.parse(stored.text()).plan();
        if (!plan.name().equals(name)) {
            return Finding.rejected("a record of " + plan.name());
        } else if (plan.until().isPresent()) {
            return Finding.rejected("stopped early with --until");
        } else if (!stored.isHashed()) {
            return Finding.unverifiable(stored.origin(), "it has the form of an earlier release, without a hash");
        }
        RecordedRun run = RecordedRun.compile(console, record, stored, consent);
        Optional<String> other = otherScenario(run, seed);
        return other.isPresent() ? Finding.rejected(other.get()) : judge(Verification.of(run));
    }

    /** Only a replay that has the recorded events and passes is accepted, whatever origin the record states. */
    private static Finding judge(Verification verification) throws BrokenRecordException {
        RecordedRun run = verification.run();
        RunResult again = verification.replay().again();
        Optional<String> difference = verification.difference();
        if (verification.modification().isPresent()) {
            return Finding.MODIFIED;
        } else if (difference.isPresent()) {
            return run.isOfThisBuild()
                    ? Finding.rejected(difference.get())
                    : Finding.unverifiable(
                            run.stored().origin(),
                            difference.get() + "; " + run.beside(again).why());
        } else if (again.outcome() == Status.PASS) {
            return Finding.ACCEPTED;
        } else if (Status.PASS.toString().equals(run.stored().fields().get(Results.VERDICT))) {
            return Finding.unverifiable(
                    run.stored().origin(), "corrected since: " + String.join("; ", verification.correctedResults()));
        }
        return Finding.rejected(again.verdicts().stream()
                .filter(verdict -> !verdict.holds())
                .map(verdict -> verdict.name() + " failed")
                .collect(Collectors.joining(
                        ", ", "", again.outcome() == Status.VACUOUS ? RunReport.withoutEffect(again.scenario()) : "")));
    }

    /** The first value in which the recorded scenario is not the assigned one. Releases may word a shipped one differently. */
    private Optional<String> otherScenario(RecordedRun run, String seed) {
        boolean isOtherEdition = console.algorithms().scenarios().has(expected)
                && !run.record().plan().version().equals(BuildVersion.number());
        Optional<Tree.Mapping> wanted = compared(read(Optional.of(seed)), !isOtherEdition, run.stored());
        return wanted.map(tree -> difference(
                        compared(run.reading(), !isOtherEdition, run.stored()).orElseThrow(), tree))
                .orElse(Optional.of("the seed '" + seed + "' is invalid"))
                .filter(difference -> !isOtherEdition || !passesWithSameEvents(run, seed))
                .map(difference -> "another scenario: " + difference
                        + (isOtherEdition
                                ? "; compare the one shipped with "
                                        + run.stored().origin()
                                : ""));
    }

    /** Prefers a difference in the simulated system, because releases also change the end and the checks of a shipped scenario. */
    private static Optional<String> difference(Tree.Mapping recorded, Tree.Mapping wanted) {
        Optional<String> anywhere = TreeDifference.first(recorded, wanted);
        for (String key : List.of("stop", "expect")) {
            recorded.remove(key);
            wanted.remove(key);
        }
        return TreeDifference.first(recorded, wanted).or(() -> anywhere);
    }

    /** A later release may write a shipped scenario differently. The record still counts if today's file gives the same run, and passes. */
    private boolean passesWithSameEvents(RecordedRun run, String seed) {
        ImmutableList.Builder<String> formerDefaults = ImmutableList.builder();
        if (run.stored().predatesTcpModels()) {
            formerDefaults.add("network.tcp=simple");
        }
        if (run.stored().origin().predatesTcpTimeout()) {
            formerDefaults.add("network.tcp-timeout=15s");
        }
        if (run.stored().predatesChaosEditions()
                && read(Optional.of(seed)).scenario().flatMap(Scenario::chaos).isPresent()) {
            formerDefaults.add("chaos.edition=1");
        }
        return source.read(expected, new Overrides(formerDefaults.build(), Optional.of(seed), console.environment()))
                .scenario()
                .map(ScenarioRun::evaluate)
                .filter(today -> today.outcome() == Status.PASS
                        && today.digest().equals(run.stored().fields().get("digest")))
                .isPresent();
    }

    /** A scenario without what may differ between users and releases. */
    private static Optional<Tree.Mapping> compared(ParseResult scenario, boolean withProse, StoredRecord stored) {
        return scenario.definition().flatMap(Submissions::tree).map(tree -> {
            if (!withProse) {
                tree.remove("question");
                tree.remove("expected");
                tree.value("expect").filter(Tree.Listing.class::isInstance).stream()
                        .flatMap(list -> ((Tree.Listing) list).items().stream())
                        .forEach(check ->
                                ((Tree.Mapping) check).entries().keySet().removeAll(List.of("says", SetAside.KEY)));
            }
            Tree.Mapping network = (Tree.Mapping) tree.value("network").orElseThrow();
            if (stored.predatesTcpModels()) {
                network.remove("tcp");
            }
            if (stored.origin().predatesTcpTimeout()) {
                network.remove("tcp-timeout");
            }
            tree.mappingsIn("nodes").values().forEach(group -> group.remove("edition"));
            if (tree.value("chaos").orElse(null) instanceof Tree.Mapping chaos && stored.predatesChaosEditions()) {
                chaos.remove("edition");
                // These defaults of a storm were written out.
                chaos.entries().values().removeIf(entry -> List.of("[]", "0s").contains(FlowText.of(entry.value())));
            }
            return ProgramPaths.withoutDirectories(tree);
        });
    }

    private static Optional<Tree.Mapping> tree(String definition) {
        return YamlText.read(Source.file("definition", definition), new Diagnostics())
                .filter(Tree.Mapping.class::isInstance)
                .map(Tree.Mapping.class::cast);
    }
}
