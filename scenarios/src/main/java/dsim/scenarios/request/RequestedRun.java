package dsim.scenarios.request;

import com.google.common.collect.ImmutableSet;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.RemovedChecks;
import dsim.scenarios.compile.Timeout;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.replay.RecordedRun;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.RunPlan;
import dsim.scenarios.run.record.RunRecord;
import dsim.scenarios.storage.FormerScenarios;
import dsim.scenarios.storage.Origin;
import dsim.scenarios.storage.Results;
import dsim.scenarios.storage.StoredRecord;
import dsim.scenarios.workspace.BuildVersion;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreeDifference;
import dsim.scenarios.yaml.YamlText;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The run that a command asks for. It decides whether a record is a record of this run, both for `run --out` and for
/// `replay --against`.
///
/// A record matches if the same request would have produced it with the record's release. So a difference does not
/// count if dsim has caused it, by a migration or by changing a shipped scenario.
public record RequestedRun(Workspace workspace, Request request) {

    /// How the scenario of a record relates to the requested scenario.
    public sealed interface Match {

        /// The scenarios are the same.
        record Same() implements Match {}

        /// The record has the requested scenario as it was before dsim corrected a part of it.
        record Former(String part, TreeDifference change) implements Match {

            public String explanation(Origin recorded) {
                return part + " was corrected since dsim " + recorded.build().release() + ", in which " + change;
            }
        }

        /// The user has run another scenario.
        record Other(TreeDifference difference) implements Match {}
    }

    /// Releases often change the end and the checks of a shipped scenario, so a difference in the simulated system
    /// tells more.
    private static final Comparator<TreeDifference> SYSTEM_FIRST =
            Comparator.comparing(difference -> difference.path().matches("(stop|expect)\\b.*"));

    private static final String CRASH_OR_STARTER = "(faults\\[0]\\.crash|workload\\[\\d+]\\.(node|else)).*";

    /// Compares the scenario of a record with the requested scenario, which must be valid.
    ///
    /// @param directory the directory from which the paths in the record lead to its programs
    /// @param paths removes the parts of the programs' paths that may differ
    /// @throws BrokenRecordException if the scenario of the record is invalid
    public Match match(StoredRecord stored, Path directory, UnaryOperator<Tree.Mapping> paths)
            throws BrokenRecordException {
        Match match = compare(stored, directory, paths);
        if (match instanceof Match.Other other && request.until().isPresent() && isOfAnotherRelease(stored)) {
            // A later --until has set checks aside since 0.13.0, and an earlier --until since 0.16.0.
            RequestedRun withAllChecks = new RequestedRun(workspace, request.withEnd(Optional.empty()));
            if (!(withAllChecks.compare(stored, directory, paths) instanceof Match.Other)) {
                return new Match.Former("the choice of checks with --until", other.difference());
            }
        }
        return match;
    }

    private Match compare(StoredRecord stored, Path directory, UnaryOperator<Tree.Mapping> paths)
            throws BrokenRecordException {
        RunPlan plan = RunRecord.parse(stored.text()).plan();
        Function<ParseResult, Optional<Tree.Mapping>> compared = reading -> reading.definition()
                .flatMap(YamlText::mapping)
                .map(tree -> essentials(tree, stored))
                .map(paths);
        List<Tree.Mapping> readings = Stream.of(stored.origin().definition(plan.definition()), plan.definition())
                .distinct()
                .map(definition -> RecordedRun.readIn(directory, workspace, plan.name() + ".yaml", definition))
                .flatMap(reading -> compared.apply(reading).stream())
                .toList();
        if (readings.isEmpty()) {
            throw new BrokenRecordException("its definition is invalid");
        }
        Tree.Mapping today = compared.apply(request.read()).orElseThrow();
        Predicate<TreeDifference> counts =
                difference -> correctedPart(difference, stored).isEmpty();
        Optional<TreeDifference> fromToday = difference(readings, today, counts);
        Optional<Match> corrected = difference(readings, today, counts.negate())
                .map(change -> new Match.Former(correctedPart(change, stored).orElseThrow(), change));
        if (fromToday.isEmpty()) {
            return corrected.orElseGet(Match.Same::new);
        }
        if (!(request.source() instanceof RunSource.Shipped shipped && isOfAnotherRelease(stored))) {
            return new Match.Other(fromToday.get());
        }
        Request former = request.withSource(shipped.asOf(stored.origin().build()));
        Optional<TreeDifference> fromFormer = compared.apply(former.read())
                .map(wanted -> difference(readings, wanted, counts))
                .orElse(fromToday);
        return fromFormer.isEmpty()
                        || (!FormerScenarios.areKept(stored.origin().build()) && givesSameRun(former, stored))
                ? corrected.orElseGet(() -> new Match.Former("the shipped scenario", fromToday.get()))
                : new Match.Other(fromFormer.get());
    }

    /// Names the rule for edits that has caused a difference, if dsim has corrected this rule since the record was
    /// written.
    private Optional<String> correctedPart(TreeDifference difference, StoredRecord stored) {
        if (request.isLengthened()
                && stored.origin().predatesLengthenedRuns()
                && difference.path().matches("stop\\.(at|at-least|done-between)")) {
            return Optional.of("the length of a run with --crash or --partition");
        }
        if (request.isLengthened()
                && stored.origin().predatesAwaitedClients()
                && difference.path().equals("stop.at")
                && request.edits().stream().anyMatch(edit -> Timeout.isName(edit.path()))) {
            return Optional.of("the length of a run with a long timeout");
        }
        if (request.hasLimitOfSize()
                && stored.origin().predatesGrowingLimits()
                && difference.path().equals("stop.done-between")) {
            return Optional.of("the time limit for a large --size");
        }
        if (isOfAnotherRelease(stored) && isDefaultOfHash(difference)) {
            return Optional.of("the default of 'hash' in a group with a 'link' rule");
        }
        boolean isWrittenByDsim = request.edits().stream()
                .filter(edit -> edit.author() == Edit.Author.DSIM && !RunLength.isSetBy(edit))
                .anyMatch(edit -> edit.path().equals(difference.path()));
        if (isWrittenByDsim && difference.found().isEmpty() && stored.origin().predatesKeptFaults()) {
            return Optional.of("the effect of --crash and --partition on the other faults");
        }
        if (stored.origin().predatesKeptStarters()
                && difference.wanted().isEmpty()
                && request.edits().stream()
                        .anyMatch(edit -> edit.given().option().equals("--starter")
                                && edit.path().equals(difference.path()))) {
            return Optional.of("the replacing of a --starter that is down");
        }
        if (stored.origin().predatesFittedCoordinators()
                && difference.path().matches(CRASH_OR_STARTER)
                && request.edits().stream()
                        .anyMatch(edit ->
                                edit.author() == Edit.Author.DSIM && edit.path().matches(CRASH_OR_STARTER))) {
            return Optional.of("the choice of the crashed coordinator and of the starter");
        }
        boolean isKeptTime = stored.origin().predatesKeptTimes()
                && difference.wanted().isEmpty()
                && difference.path().matches("(faults|workload).*\\.(starts-by|round-trips)")
                && request.edits().stream().anyMatch(edit -> edit.path().endsWith(".at"));
        return isKeptTime ? Optional.of("the postponing of a time from --set") : Optional.empty();
    }

    private boolean isDefaultOfHash(TreeDifference difference) {
        return difference.wanted().map(FlowText::of).equals(Optional.of("own"))
                && request.tree().mappingsIn("nodes").entrySet().stream()
                        .anyMatch(group -> difference.path().equals("nodes." + group.getKey() + ".hash")
                                && group.getValue().value("hash").isEmpty());
    }

    /// The first value that is wrong in every reading of a record: both after its migration, and with today's defaults
    /// instead.
    private static Optional<TreeDifference> difference(
            List<Tree.Mapping> readings, Tree.Mapping wanted, Predicate<TreeDifference> counts) {
        Set<String> withDefaults = TreeDifference.between(readings.getLast(), wanted).stream()
                .map(TreeDifference::path)
                .collect(ImmutableSet.toImmutableSet());
        return TreeDifference.between(readings.getFirst(), wanted).stream()
                .filter(difference -> withDefaults.contains(difference.path()))
                .filter(counts)
                .min(SYSTEM_FIRST);
    }

    public boolean isShippedByAnotherRelease(StoredRecord stored) {
        return request.source() instanceof RunSource.Shipped && isOfAnotherRelease(stored);
    }

    private static boolean isOfAnotherRelease(StoredRecord stored) {
        return !stored.origin().build().release().equals(BuildVersion.number());
    }

    /// The files of the oldest releases are not kept. Their records match if the oldest kept file gives the same events
    /// and verdict.
    private boolean givesSameRun(Request former, StoredRecord stored) {
        Request asThen = former;
        if (stored.predatesTcpModels()) {
            asThen = asThen.with(Edit.ofDsim("network.tcp=simple"));
        }
        if (stored.origin().predatesTcpTimeout()) {
            asThen = asThen.with(Edit.ofDsim("network.tcp-timeout=15s"));
        }
        if (stored.predatesChaosEditions() && request.read().orThrow().chaos().isPresent()) {
            asThen = asThen.with(Edit.ofDsim("chaos.edition=1"));
        }
        return asThen.read()
                .scenario()
                .map(ScenarioRun::evaluate)
                .filter(run -> run.digest().equals(stored.fields().get("digest"))
                        && run.outcome().toString().equals(stored.fields().get(Results.VERDICT)))
                .isPresent();
    }

    /// Removes the values that the release of a record may have chosen differently.
    private Tree.Mapping essentials(Tree.Mapping scenario, StoredRecord stored) {
        if (isShippedByAnotherRelease(stored)) {
            Changes.PROSE.forEach(scenario::remove);
            scenario.mappingsIn("expect")
                    .values()
                    .forEach(check -> List.of("says", RemovedChecks.KEY).forEach(check::remove));
        }
        if (isOfAnotherRelease(stored)) {
            scenario.mappingsIn("nodes").values().forEach(group -> group.remove("edition"));
        }
        for (Tree.Mapping group : scenario.mappingsIn("nodes").values()) {
            group.mapping("params")
                    .ifPresent(params -> params.entries().keySet().removeIf(Labs::recordsAnInput));
        }
        if (scenario.value("chaos").orElse(null) instanceof Tree.Mapping chaos && stored.predatesChaosEditions()) {
            // These defaults of a storm were written out.
            chaos.entries().values().removeIf(entry -> List.of("[]", "0s").contains(FlowText.of(entry.value())));
        }
        return scenario;
    }
}
