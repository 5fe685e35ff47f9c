package dsim.scenarios.cli.measure;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.algorithms.gossip.study.Joins;
import dsim.document.Command;
import dsim.document.WordList;
import dsim.fault.FaultKind;
import dsim.network.Units;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.check.ProgramJoins;
import dsim.scenarios.program.python.HashMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The command that repeats a study of an overlay, with all changes that it needs to show whom new peers choose. It
/// makes no change that the study already has, so a user who follows the advice does not get it again.
final class NextStudy {

    private static final int PEERS = 100;
    private static final int SEEDS = 5;
    private static final double MARGIN = 1.5;
    private static final Duration ROUNDED_TO = Duration.ofMillis(100);

    private static final String SHARED_HASHES = "So many peers fit into this machine's memory only with 'hash: shared'."
            + " All peers then order a set alike, which real processes do not. So if your peers take their neighbours"
            + " from a set, do not trust that study, and run it without 'hash: shared' on a larger machine.";

    private final Scenario scenario;
    private final List<Long> seeds;
    private final long memoryBytes;
    private final Duration youngestJoin;
    private final Duration gap;

    /// The groups of peers, in the order of their starts.
    private final List<Group> groups;

    private final Group largest;
    private final List<String> words;

    /// What the command does differently, such as `uses 100 peers`.
    private final List<String> changes = new ArrayList<>();

    private int addedPeers;
    private boolean sharesHashes;

    /// Begins with the command of a study, and with the times of the joins in at least one of its runs.
    ///
    /// @param memoryBytes the memory of the machine that will run the command
    NextStudy(Command study, Scenario scenario, List<Joins.Times> times, List<Long> seeds, long memoryBytes) {
        this.memoryBytes = memoryBytes;
        this.scenario = scenario;
        this.seeds = seeds;
        youngestJoin = Collections.max(times.stream().map(Joins.Times::youngest).toList());
        Duration join = Collections.max(times.stream().map(Joins.Times::whole).toList());
        gap = ROUNDED_TO.multipliedBy(Math.max(1, (long) Math.ceil(MARGIN * join.toNanos() / ROUNDED_TO.toNanos())));
        groups = scenario.groups().stream()
                .filter(ProgramJoins::arePeers)
                .sorted(Comparator.comparing(group -> group.start().at()))
                .toList();
        largest = Collections.max(groups, Comparator.comparingInt(Group::size));
        words = new ArrayList<>(study.words());
    }

    /// Whether more than a tenth of the peers start before the previous peer has joined.
    boolean areStartsTooClose() {
        List<Duration> starts = starts();
        long tooEarly = IntStream.range(1, starts.size())
                .filter(i -> starts.get(i).minus(starts.get(i - 1)).compareTo(youngestJoin) <= 0)
                .count();
        return 10 * tooEarly > starts.size();
    }

    /// Whether the run may stop before the last peer has had the time for its join.
    boolean isStopTooEarly() {
        Duration allJoined = Collections.max(starts()).plus(gap);
        return scenario.stop()
                .at()
                .filter(stop -> stop.compareTo(allJoined) < 0)
                .isPresent();
    }

    /// Lets at least 100 peers join one after the other, before any crash and before the stop, with at least five
    /// seeds.
    void letEnoughPeersJoin() {
        int missing = PEERS - groups.stream().mapToInt(Group::size).sum();
        Duration formerStart = Collections.max(starts());
        if (missing > 0 && largest.count().isPresent()) {
            addPeers(missing);
        }
        Duration lastStart = areStartsTooClose() ? spaceStarts() : Collections.max(starts());
        Duration allJoined = lastStart.plus(gap);
        if (scenario.faults().entries().stream()
                .anyMatch(entry ->
                        entry.fault().kind() == FaultKind.CRASH && entry.at().compareTo(allJoined) < 0)) {
            remove("--crash", "");
            set("faults", "[]");
            changes.add("leaves out the planned faults");
        }
        Duration stop = scenario.stop().at().orElse(allJoined);
        if (stop.compareTo(allJoined) < 0) { // it moves as far as the last start, so that the checks keep their time
            set("stop.at", text(Comparators.max(allJoined, stop.plus(lastStart).minus(formerStart))));
            changes.add("stops later");
        }
        if (isChanged() && (addedPeers > 0 || seeds.size() < SEEDS)) {
            useSeeds(SEEDS);
        }
    }

    /// Raises the number of seeds by this factor, in steps of five.
    void multiplySeeds(double factor) {
        useSeeds(SEEDS * (long) Math.ceil(seeds.size() * factor / SEEDS));
    }

    boolean isChanged() {
        return !changes.isEmpty();
    }

    Command command() {
        return new Command(ImmutableList.copyOf(words));
    }

    String explanation() {
        return "To learn more, run the command under \"next\". It " + WordList.of(changes) + "."
                + (sharesHashes ? " " + SHARED_HASHES : "");
    }

    /// `--sizes` changes the largest group of the scenario, which may consist of servers.
    private void addPeers(int missing) {
        addedPeers = missing;
        String path = "nodes." + largest.name() + ".count";
        long asLarge = scenario.groups().stream()
                .filter(group -> group.size() >= largest.size())
                .count();
        remove("--sizes", "");
        if (asLarge == 1) {
            remove("--set", path + "=");
            Collections.addAll(words, "--sizes", String.valueOf(count(largest)));
        } else {
            set(path, String.valueOf(count(largest)));
        }
        changes.add("uses " + PEERS + " peers");
        sharesHashes = !HashMemory.fits(scenario, largest, missing, memoryBytes);
        if (sharesHashes) {
            set("nodes." + largest.name() + ".hash", "shared");
        }
    }

    /// Starts one group after the other, and returns the time of the last start.
    private Duration spaceStarts() {
        Duration next = groups.getFirst().start().at();
        for (Group group : groups) {
            String path = "nodes." + group.name() + ".start";
            if (next.equals(group.start().at()) && group.start().exceptions().isEmpty()) {
                set(path + ".every", text(gap));
            } else {
                set(path, "{at: " + text(next) + ", every: " + text(gap) + "}");
            }
            next = next.plus(gap.multipliedBy(count(group)));
        }
        changes.add("starts the peers further apart");
        return next.minus(gap);
    }

    private void useSeeds(long count) {
        if (count != seeds.size()) {
            remove("--seeds", "");
            Collections.addAll(words, "--seeds", seeds.getFirst() + ".." + (seeds.getFirst() + count - 1));
            changes.add("runs " + count + " seeds");
        }
    }

    private int count(Group group) {
        return group.count().orElse(1) + (group.name().equals(largest.name()) ? addedPeers : 0);
    }

    /// The start times of all peers, the earliest first.
    private List<Duration> starts() {
        return groups.stream()
                .flatMap(group -> IntStream.range(0, count(group)).mapToObj(group.start()::of))
                .sorted()
                .toList();
    }

    private void set(String path, String value) {
        remove("--set", path + "=");
        Collections.addAll(words, "--set", path + "=" + value);
    }

    /// Removes each use of an option whose value begins with the prefix.
    private void remove(String option, String prefix) {
        for (int i = words.size() - 2; i >= 0; i--) {
            if (words.get(i).equals(option) && words.get(i + 1).startsWith(prefix)) {
                words.subList(i, i + 2).clear();
                i--;
            }
        }
    }

    private static String text(Duration time) {
        return Units.duration(time.toNanos());
    }
}
