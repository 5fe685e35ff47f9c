package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.fault.FaultReport;
import dsim.scenarios.program.check.FinishedElection;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.FaultText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The few events of a run that a reader has to know, in words: its faults, and who holds its roles. The only changes
/// that it leaves out are short gaps, which it counts, and the short overlaps of handovers.
final class RunStory {

    /// A gap or an overlap is short if it lasts less than one in so many parts of the run, and less than a second.
    private static final int PARTS = 200;

    private static final int CRASHES_MAX = 3;

    private static final long SECOND_NANOS = 1_000_000_000;

    private final RunResult result;
    private final FaultText text;
    private final ImmutableMap<String, FinishedElection> finishedElections;
    private final Map<Long, String> faults = new TreeMap<>();
    private final Set<Long> plannedNanos = new HashSet<>();

    /// A state of a role, from one change to the next.
    private record Period(RoleChange change, long nanos, boolean isListed) {

        int holders() {
            return change.holders().size();
        }
    }

    /// A change of a role in words.
    ///
    /// @param precedesFault whether a fault has waited for the step of this change; other faults come first in their
    ///     instant
    record ListedRole(long atNanos, String words, boolean precedesFault) {}

    RunStory(RunResult result) {
        this.result = result;
        this.text = new FaultText(result.scenario());
        this.finishedElections =
                Maps.uniqueIndex(result.finishedElection().stream().toList(), FinishedElection::role);
        List<FaultReport.Line> lines = result.ledger().lines();

        for (int i = 0; i < lines.size(); i++) {
            FaultReport.Line line = lines.get(i);
            boolean isPlanned = i < result.plannedFaults() && !line.entry().isRandom();
            OptionalLong nanos = timeOf(line);
            if (nanos.isPresent() && (isPlanned || line.affected() > 0 || line.isIdle())) {
                faults.merge(
                        nanos.getAsLong(), line.affected() > 0 ? text.inStory(line) : text.of(line), RunStory::both);
                if (isPlanned) {
                    plannedNanos.add(nanos.getAsLong());
                }
            }
        }
    }

    /// When the story tells of a fault; empty if the run has ended before.
    private static OptionalLong timeOf(FaultReport.Line line) {
        if (line.isIdle()
                && line.entry().when().isPresent()
                && line.armedAtNanos().isEmpty()) {
            return OptionalLong.of(line.entry().at().toNanos());
        }
        boolean hasHitOneMessage = line.entry().fault().singleMessage().isPresent() && line.affected() > 0;
        return hasHitOneMessage ? line.firedAtNanos() : line.armedAtNanos();
    }

    /// A phrase for each instant at which something happened, by its time in nanoseconds.
    ImmutableSortedMap<Long, String> moments() {
        NavigableMap<Long, String> moments = new TreeMap<>(faults);
        for (ListedRole role : listedRoles()) {
            moments.merge(
                    role.atNanos(),
                    role.words(),
                    (others, own) -> role.precedesFault() ? both(own, others) : both(others, own));
        }
        return ImmutableSortedMap.copyOf(moments);
    }

    /// The changes of roles, without short gaps and handovers.
    List<ListedRole> listedRoles() {
        List<ListedRole> listed = new ArrayList<>();
        for (List<Period> periods : byRole()) {
            ImmutableList<Address> holders = ImmutableList.of();
            for (Period period : periods) {
                RoleChange change = period.change();
                if (period.isListed() && !ImmutableSet.copyOf(change.holders()).equals(ImmutableSet.copyOf(holders))) {
                    boolean hasNewHolder = !holders.containsAll(change.holders());
                    listed.add(new ListedRole(
                            change.atNanos(), state(change), hasNewHolder && waitingFaultBegins(change.atNanos())));
                    holders = change.holders();
                }
            }
        }
        return listed;
    }

    private boolean waitingFaultBegins(long nanos) {
        return result.ledger().lines().stream()
                .anyMatch(line ->
                        line.entry().when().isPresent() && line.armedAtNanos().orElse(-1) == nanos);
    }

    ImmutableSortedMap<Long, String> roleChanges() {
        NavigableMap<Long, String> changes = new TreeMap<>();
        result.roles().forEach(change -> changes.merge(change.atNanos(), state(change), RunStory::both));
        return ImmutableSortedMap.copyOf(changes);
    }

    boolean endsWithFault() {
        return !faults.isEmpty() && faults.containsKey(moments().lastKey());
    }

    boolean hasPlannedFaultAt(long nanos) {
        return plannedNanos.contains(nanos);
    }

    /// For each role, sentences on the times in which it has no holder or several, since it first had one.
    ImmutableList<String> gapsAndOverlaps(boolean isLive) {
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        for (List<Period> periods : byRole()) {
            RoleChange first = periods.getFirst().change();
            String since = first.atNanos() == 0 ? "In all, " : "Apart from the start, ";
            total(periods, holders -> holders == 0, "gap")
                    .ifPresent(total -> sentences.add(since + "no node " + verb(first.role(), true) + total));
            if (isLive && losesHolderElsewhere(periods)) {
                sentences.add("The gap after another program's " + first.role()
                        + " counts only from when this run noticed it, so it may have been longer.");
            }
            if (periods.stream()
                    .anyMatch(period -> period.holders() > 1 && period.isListed())) { // others are handovers
                total(periods, holders -> holders > 1, "overlap")
                        .ifPresent(total ->
                                sentences.add("Several nodes " + verb(first.role(), false) + " at once" + total));
            }
        }
        return sentences.build();
    }

    /// Whether a gap follows a holder outside a live run. The run cannot see when such a holder has ended.
    private boolean losesHolderElsewhere(List<Period> periods) {
        Set<Address> own = result.scenario().nodes().collect(ImmutableSet.toImmutableSet());
        return IntStream.range(1, periods.size())
                .anyMatch(i -> periods.get(i).holders() == 0
                        && !own.containsAll(periods.get(i - 1).change().holders()));
    }

    /// The total length of some periods, such as `for 6.6 s (3 gaps).` Periods of the kind that follow each other count
    /// as one.
    private static Optional<String> total(List<Period> periods, IntPredicate isOfKind, String noun) {
        long nanos = 0;
        int count = 0;
        int listed = 0;
        boolean isOpen = false;
        boolean isCounted = false;
        for (Period period : periods) {
            boolean wasOpen = isOpen;
            isOpen = isOfKind.test(period.holders());
            if (isOpen) {
                nanos += period.nanos();
                count += wasOpen ? 0 : 1;
                listed += period.isListed() && !isCounted ? 1 : 0;
            }
            isCounted = isOpen && (isCounted || period.isListed());
        }
        String hiddenCount = listed == 0 ? "" : (count - listed) + " ";
        String hidden = listed == count ? "" : ", " + hiddenCount + "too short to list";
        return count == 0
                ? Optional.empty()
                : Optional.of(" for " + Numbers.seconds(Numbers.inSeconds(nanos)) + " (" + Numbers.counted(count, noun)
                        + hidden + ").");
    }

    /// A sentence on the winner of each election whose programs have exited. Some may have given up with an error.
    ImmutableList<String> winners() {
        return finishedElections.values().stream()
                .map(election -> election.winner() + " wins the election, and the programs exit.")
                .collect(ImmutableList.toImmutableList());
    }

    /// For each role, a sentence on who holds it at the end, or who has won it.
    ImmutableList<String> ends() {
        Stream<String> holders = byRole().stream()
                .map(periods -> periods.getLast().change())
                .filter(last -> !finishedElections.containsKey(last.role()))
                .map(last -> "At the end, " + state(last) + ".");
        return Stream.concat(winners().stream(), holders).collect(ImmutableList.toImmutableList());
    }

    /// For each role, a sentence on who holds it after each of the last few planned crashes.
    List<String> afterCrashes() {
        List<FaultReport.Line> crashes = result.ledger().lines().stream()
                .limit(result.plannedFaults())
                .filter(line -> line.entry().fault().kind().takesDown()
                        && !line.entry().isRandom()
                        && line.affected() > 0
                        && timeOf(line).isPresent())
                .sorted(Comparator.comparingLong(line -> timeOf(line).getAsLong()))
                .toList();
        if (crashes.isEmpty()) {
            return List.of();
        }
        return byRole().stream()
                .map(periods -> crashes.stream()
                        .skip(Math.max(0, crashes.size() - CRASHES_MAX))
                        .map(crash -> afterCrash(crash, periods))
                        .collect(Collectors.joining("; after ", "After ", ".")))
                .toList();
    }

    /// Names the first single holder after a crash who keeps the role for more than a moment.
    private String afterCrash(FaultReport.Line crash, List<Period> periods) {
        long nanos = timeOf(crash).getAsLong();
        RoleChange next = periods.stream()
                .filter(period -> period.holders() == 1
                        && period.change().atNanos()
                                        + period.nanos()
                                        - Math.max(nanos, period.change().atNanos())
                                >= shortNanos())
                .findFirst()
                .orElse(periods.getLast())
                .change();
        return "the crash of " + text.names(crash.nodes()) + ", " + state(next);
    }

    private long shortNanos() {
        return Math.min(result.virtualNanos() / PARTS, SECOND_NANOS);
    }

    private List<List<Period>> byRole() {
        return Multimaps.index(result.roles(), RoleChange::role).asMap().values().stream()
                .map(this::periods)
                .toList();
    }

    /// The story of a role ends with the run, or when its programs have exited in agreement. Programs do not exit in
    /// the same instant, so the others may outlast the winner by a second before that counts as a gap.
    private long endNanos(String role) {
        FinishedElection election = finishedElections.get(role);
        if (election == null) {
            return result.virtualNanos();
        }
        boolean hasGap = election.lastExitNanos() - election.winnerExitNanos() > SECOND_NANOS;
        return hasGap ? election.lastExitNanos() : election.winnerExitNanos();
    }

    private List<Period> periods(Collection<RoleChange> ofRole) {
        List<RoleChange> changes = new ArrayList<>(ofRole);
        String role = changes.getFirst().role();
        long endNanos = endNanos(role);
        if (finishedElections.containsKey(role)) {
            changes.removeIf(
                    change -> change.atNanos() >= endNanos && change.holders().isEmpty());
        }
        List<Period> periods = new ArrayList<>();
        for (RoleChange change : changes) {
            boolean isLast = periods.size() == changes.size() - 1;
            long nanos = (isLast ? endNanos : changes.get(periods.size() + 1).atNanos()) - change.atNanos();
            periods.add(new Period(
                    change,
                    Math.max(0, nanos),
                    isLast
                            || nanos >= shortNanos()
                            || change.holders().size() == 1
                            || (change.holders().isEmpty() && faults.containsKey(change.atNanos()))));
        }
        return periods;
    }

    private static String both(String first, String second) {
        return first + "; " + second;
    }

    private String state(RoleChange change) {
        int holders = change.holders().size();
        return (holders == 0 ? "no node" : text.names(change.holders())) + " " + verb(change.role(), holders < 2)
                + (holders < 2 ? "" : " at once");
    }

    private static String verb(String role, boolean isSingular) {
        if (role.equals("leader")) {
            return isSingular ? "leads" : "lead";
        }
        return (isSingular ? "is " : "are ") + role;
    }

    /// An instant with as many digits as the length of the run and its planned faults call for, such as `8.6 s`.
    String time(long nanos) {
        boolean needsMillis = result.virtualNanos() < 20 * SECOND_NANOS
                || plannedNanos.stream().anyMatch(planned -> planned % (SECOND_NANOS / 10) != 0);
        return Numbers.grouped(Numbers.inSeconds(nanos), needsMillis ? 3 : 1) + " s";
    }
}
