package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithms.clocks.protocol.ClockObservation;
import dsim.check.Condition;
import dsim.document.Answer;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The times that programs print, and the clocks of their machines. No program has to set a clock.
final class ProgramClocks implements TraceSink {

    static final Aggregate<ProgramClocks> AGGREGATE = new Aggregate<>(shared ->
            new ProgramClocks(ProgramAlgorithm.reporting(WatchRule.Key.CLOCK, shared.groups(ProgramSettings.class))));

    static final String WRONG_CLOCKS = "Give the nodes wrong clocks, as in 'clock: {offset: 10s..60s}'";

    private static final ImmutableSet<Kind> KINDS = Sets.immutableEnumSet(
            Kind.OBSERVATION, Kind.START, Kind.CRASH, Kind.PAUSE, Kind.RESUME, Kind.SEND, Kind.DELIVER, Kind.CLOCK);

    private final List<Address> reporters;
    private final RoundTrips trips = new RoundTrips(this);
    private final ClockAverages averages = new ClockAverages();

    /// The programs with a rule for `clock` that have started, and have not crashed since.
    private final Set<Address> expected = new LinkedHashSet<>();

    /// The last time of each node that has not crashed. For dsim's own actors, that is their corrected clock.
    private final Map<Address, ClockReading> times = new LinkedHashMap<>();

    private final Set<Address> correctedActors = new HashSet<>();
    private final Map<String, ClockReading> machines = new HashMap<>();

    /// The sum of the steps by which each node has set the clock of its machine.
    private final Map<String, Long> steps = new HashMap<>();

    private Optional<String> unreadable = Optional.empty();
    private boolean checksBound;
    private boolean checksAgreement;

    private ProgramClocks(List<Address> reporters) {
        this.reporters = reporters;
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return reporters.isEmpty() ? ImmutableSet.of() : KINDS;
    }

    @Override
    public void on(TraceEvent event) {
        if (!kinds().contains(event.kind())) {
            return;
        }
        Address node = event.node();
        trips.on(event);
        averages.on(event);
        if (event.kind() == Kind.START && reporters.contains(node)) {
            expected.add(node);
        } else if (event.kind() == Kind.CRASH) {
            expected.remove(node);
            times.remove(node);
            correctedActors.remove(node);
        } else if (event.kind() == Kind.CLOCK) {
            steps.merge(node.host(), (Long) event.subject(), Long::sum);
        } else if (event.subject() instanceof ProgramObservation.MachineClock clock) {
            onMachine(event, clock.time());
        } else if (event.subject() instanceof ClockObservation.ClockRead read) {
            onMachine(event, read.clock());
        } else if (event.subject() instanceof ClockObservation.Corrected) {
            correctedActors.add(node);
        } else if (event.subject() instanceof ProgramObservation.TellsTime tells) {
            ClockReading.parse(event, tells.text())
                    .ifPresentOrElse(
                            this::onTime,
                            () -> unreadable = Optional.of(node.host() + " gives '" + tells.text() + "' as its time"));
        }
    }

    private void onMachine(TraceEvent event, Instant clock) {
        String node = event.node().host();
        ClockReading reading = ClockReading.of(event, clock);
        machines.put(node, reading);
        averages.onMachine(node, unsetAheadNanos(node));
        if (correctedActors.contains(event.node())) {
            times.put(event.node(), reading);
        }
    }

    private void onTime(ClockReading time) {
        times.put(time.event().node(), time);
        averages.onTime(time);
        trips.onTime(time);
    }

    /// The last reading of a node's machine.
    Optional<ClockReading> machineOf(String node) {
        return Optional.ofNullable(machines.get(node));
    }

    /// How far a node's machine would be ahead of true time if the node had never set it.
    long unsetAheadNanos(String node) {
        return machineOf(node).orElseThrow().aheadNanos() - steps.getOrDefault(node, 0L);
    }

    Optional<ClockReading> timeOf(String node) {
        return times.values().stream().filter(time -> time.node().equals(node)).findFirst();
    }

    List<ClockReading> times() {
        return List.copyOf(times.values());
    }

    boolean areInvented() {
        return averages.areInvented();
    }

    RoundTrips trips() {
        return trips;
    }

    /// Starts the check `clocks-within-bound`.
    Condition checkBound(long leastLatencyNanos) {
        checksBound = true;
        return Finding.condition(
                this, "printed time", () -> unlessIncomplete(trips.finding(expected, leastLatencyNanos)));
    }

    /// Starts the check `clocks-agree`.
    Condition checkAgreement() {
        checksAgreement = true;
        return Finding.condition(this, "clock", () -> unlessIncomplete(averages.finding(times())));
    }

    /// Compares the times with the machines' average, if the checks show that the programs seek it, as in Berkeley.
    Optional<Answer> comparisonWithAverage() {
        return checksAgreement && !checksBound ? Optional.of(averages.answer(times())) : Optional.empty();
    }

    /// A failure stands, but anything else needs a readable time from every node with the rule.
    private Finding unlessIncomplete(Finding finding) {
        long cases = Math.max(1, finding.cases());
        Optional<Finding> gap = unreadable
                .map(text -> Finding.vacuous(cases, text, "Print the time as H:MM:SS.fff, or as a number since 1970"))
                .or(() -> Sets.difference(expected, times.keySet()).stream()
                        .findFirst()
                        .map(node -> Finding.vacuous(
                                cases,
                                node.host() + " has printed no time",
                                "Make sure that it prints a line that the rule with 'clock' matches")));
        return finding.facts().isEmpty() ? gap.orElse(finding) : finding;
    }
}
