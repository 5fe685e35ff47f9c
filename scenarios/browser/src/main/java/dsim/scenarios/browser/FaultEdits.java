package dsim.scenarios.browser;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.fault.FaultReport;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.request.RandomWindow;
import dsim.scenarios.request.RunLength;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds a fault to the run that a page shows, or removes one. Each edit returns the new values of the keys that it has
/// changed. An empty value removes its key.
///
/// @param shown the run on the screen
/// @param base the scenario before all changes
record FaultEdits(ParseResult shown, ParseResult base) {

    static final String FAULTS = "faults";
    static final String WORKLOAD = "workload";
    static final String MAY_BE_IDLE = "may-be-idle";

    private ScenarioDraft draft() {
        return shown.draft().orElseThrow();
    }

    /// Adds a fault. If it crashes a leader that nobody probes, a survivor also starts an election.
    ImmutableMap<String, String> add(String yaml) {
        Tree added = ScenarioDraft.value(yaml);
        List<Tree> faults =
                outageKey(added).isPresent() ? withNamedNodes(shown) : new ArrayList<>(draft().list(FAULTS));
        if (shown.orThrow().hasStorm() && added instanceof Tree.Mapping fault) {
            fault.put("added", fault.place(), ScenarioDraft.value("true"));
        }
        faults.add(added);
        ScenarioDraft edited = draft().withList(FAULTS, faults);
        Map<String, String> settings = new LinkedHashMap<>();
        Optional<Duration> at = timeOf(added);
        if (at.isPresent()) {
            // A fault at or after the planned end could have no effect.
            if (shown.orThrow()
                    .stop()
                    .at()
                    .filter(end -> end.compareTo(at.get()) <= 0)
                    .isPresent()) {
                settings.putAll(usualLengthAfter(at.get()));
            }
            edited = isCrash(added) ? withNewLeader(edited, at.get(), settings) : edited;
        }
        settings.putAll(changesIn(edited));
        return ImmutableMap.copyOf(settings);
    }

    /// Adds what an election needs to get over a crash: time, and a node that notices the crash.
    ///
    /// @param settings receives the changes of single values
    private ScenarioDraft withNewLeader(ScenarioDraft withCrash, Duration at, Map<String, String> settings) {
        ScenarioDraft trial =
                with(withCrash, settings).withoutOutdatedParts(base.draft().orElseThrow());
        Optional<CrashInElection> crash = CrashInElection.tryOut(trial, at);
        if (crash.isEmpty()) {
            return withCrash;
        }
        ScenarioDraft edited = crash.get().excusingLaterCrashes(withCrash);
        settings.putAll(crash.get().neededProbes());
        Optional<Tree> election = crash.get().neededElection();
        if (election.isPresent()) {
            settings.putAll(usualLengthAfter(CrashInElection.electionAfter(at)));
            List<Tree> workload = new ArrayList<>(edited.list(WORKLOAD));
            workload.add(election.get());
            return edited.withList(WORKLOAD, workload);
        } else if (crash.get().hasOpenChecks()) {
            settings.putAll(usualLengthAfter(at));
        }
        return edited;
    }

    /// Removes a fault, the restarts that need it, and the election that was added with it.
    ImmutableMap<String, String> remove(int index) {
        List<Tree> faults = new ArrayList<>(draft().list(FAULTS));
        Tree removed = faults.remove(index);
        ScenarioDraft plan = base.draft().orElseThrow();
        boolean isPlanAgain = identities(faults).equals(identities(withNamedNodes(base)));
        ScenarioDraft edited =
                draft().withList(FAULTS, isPlanAgain ? plan.list(FAULTS) : withoutIdleRestarts(draft(), faults));
        Optional<Duration> election =
                timeOf(removed).filter(_ -> isCrash(removed)).map(CrashInElection::electionAfter);
        List<Tree> workload = new ArrayList<>(edited.list(WORKLOAD));
        boolean hasChanged = workload.removeIf(request ->
                election.isPresent() && timeOf(request).equals(election) && CrashInElection.isAddedElection(request));
        return changesIn(hasChanged ? edited.withList(WORKLOAD, workload) : edited);
    }

    /// Lists the random faults, so that each can be removed.
    ImmutableMap<String, String> listRandomFaults() {
        return changesIn(draft().withDrawnFaults(shown.orThrow()));
    }

    private ImmutableMap<String, String> changesIn(ScenarioDraft edited) {
        ImmutableMap.Builder<String, String> settings = ImmutableMap.builder();
        for (String key : List.of(FAULTS, WORKLOAD, "chaos", "expect")) {
            Optional<String> now = edited.get(key).map(FlowText::of);
            if (!now.equals(draft().get(key).map(FlowText::of))) {
                settings.put(key, now.orElse(key.equals(FAULTS) ? "[]" : ""));
            }
        }
        return settings.buildOrThrow();
    }

    private static ScenarioDraft with(ScenarioDraft draft, Map<String, String> settings) {
        ScenarioDraft changed = draft;
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            changed = changed.with(setting.getKey(), setting.getValue());
        }
        return changed;
    }

    /// The time of a fault or a request; empty if it is invalid, which running the scenario reports.
    static Optional<Duration> timeOf(Tree entry) {
        try {
            return entry instanceof Tree.Mapping keys
                    ? Optional.of(ValueTypes.DURATION.parse(keys.text("at").orElse("0s")))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// The settings that give the run its usual length after a time, as `--crash` does. The random faults stay where
    /// they are, and the run never gets shorter.
    private Map<String, String> usualLengthAfter(Duration time) {
        Map<String, String> settings = new LinkedHashMap<>();
        Optional<Duration> present = shown.orThrow().stop().at();
        if (present.isPresent() && base.draft().orElseThrow().get("stop").orElse(null) instanceof Tree.Mapping usual) {
            Duration latest = time.plus(base.orThrow().stop().at().orElse(Duration.ZERO));
            Optional<Edit> later =
                    RunLength.movedEnd(usual, time::plus).filter(_ -> latest.compareTo(present.get()) > 0);
            later.ifPresent(end -> {
                settings.put(end.path(), end.text());
                RandomWindow.pins(shown.orThrow(), draft().with(end.path(), end.text()))
                        .forEach(pin -> settings.put(pin.path(), pin.text()));
            });
        }
        return settings;
    }

    /// The texts by which faults are recognized, whether or not an added crash has allowed them to be idle.
    static List<String> identities(List<Tree> faults) {
        return faults.stream()
                .map(fault -> {
                    Tree copy = fault.copy();
                    if (copy instanceof Tree.Mapping keys) {
                        keys.remove(MAY_BE_IDLE);
                    }
                    return FlowText.of(copy);
                })
                .toList();
    }

    /// A further crash would change the meaning of `last-crashed`. So such a plan gets the names of the nodes that it
    /// hits now.
    static List<Tree> withNamedNodes(ParseResult parsed) {
        List<Tree> faults = new ArrayList<>(parsed.draft().orElseThrow().list(FAULTS));
        if (faults.stream().map(FlowText::of).anyMatch(fault -> fault.contains("last-crashed"))) {
            Scenario scenario = parsed.orThrow();
            List<FaultReport.Line> effects =
                    ScenarioRun.evaluate(scenario).ledger().lines();
            for (int i = 0; i < faults.size(); i++) {
                List<String> nodes = Lists.transform(effects.get(i).nodes(), Address::host);
                if (faults.get(i) instanceof Tree.Mapping fault && !nodes.isEmpty()) {
                    Tree names = ScenarioDraft.value(nodes.size() == 1 ? nodes.getFirst() : nodes.toString());
                    outageKey(fault).ifPresent(key -> fault.put(key, fault.keyPlace(key), names));
                }
            }
        }
        return faults;
    }

    /// The key that names the nodes of a fault, if the fault begins or ends an outage.
    private static Optional<String> outageKey(Tree fault) {
        return Stream.of("crash", "power-loss", "restart")
                .filter(key -> fault instanceof Tree.Mapping mapping
                        && mapping.value(key).isPresent())
                .findFirst();
    }

    /// The faults of a draft without the restarts that no crash precedes, which are errors.
    static List<Tree> withoutIdleRestarts(ScenarioDraft draft, List<Tree> faults) {
        List<Tree> others = faults.stream().filter(fault -> !isRestart(fault)).toList();
        return faults.stream()
                .filter(fault -> !isRestart(fault)
                        || draft.withList(FAULTS, Lists.asList(fault, others.toArray(Tree[]::new)))
                                .compile()
                                .isPresent())
                .toList();
    }

    static boolean isCrash(Tree fault) {
        return outageKey(fault).isPresent() && !isRestart(fault);
    }

    private static boolean isRestart(Tree fault) {
        return fault instanceof Tree.Mapping mapping && mapping.value("restart").isPresent();
    }
}
