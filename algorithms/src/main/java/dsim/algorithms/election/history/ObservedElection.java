package dsim.algorithms.election.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/// One election of a run, as the trace shows it. [ElectionHistory] fills it; the table of elections and theory read it.
public final class ObservedElection {

    record Sent(long atNanos, boolean isOk) {}

    final long atNanos;
    final Address firstNode;
    final String reason;

    /// The nodes that started it by themselves, not because of another node's message.
    final Set<Address> starters = new LinkedHashSet<>();

    /// The nodes that held an election of their own, as often as they did.
    final Multiset<Address> holders = HashMultiset.create();

    /// The nodes that took the lead, as often as they did.
    final Multiset<Address> winners = HashMultiset.create();

    final Multiset<String> messages = HashMultiset.create();

    /// The messages on their way, by their ids.
    final Map<Long, Sent> inFlight = new HashMap<>();

    /// The ids of all nodes, in the order in which they joined.
    final Map<Address, ProcessId> members = new LinkedHashMap<>();

    final Set<Address> dead = new HashSet<>();
    IdOrder order = IdOrder.LARGEST;

    /// The name of the node that has won, or the id of another program.
    Optional<String> leader = Optional.empty();

    long agreedAtNanos;
    long lastStartNanos;
    long lastSendNanos;

    /// The begin of the next election, or the end of the run.
    long untilNanos;

    long longestDelayNanos;
    boolean isDisturbed;

    /// Whether the first node has only reacted to a message, for example from another program.
    boolean beganAsReaction;

    /// In a false alarm, whether the leader has given up its role to take part.
    boolean hasLeaderSteppedDown;

    /// Why it began. If a false alarm comes true before all nodes agree, the failure of the leader takes its place.
    Occasion occasion;

    /// The occasion that a failure has replaced, if messages had been sent before. They belong to the election too.
    private Optional<Occasion> replacedOccasion = Optional.empty();

    /// The joins, crashes and restarts that made further nodes start before all had agreed.
    private final Set<Occasion> laterOccasions = new LinkedHashSet<>();

    ObservedElection(long atNanos, Address firstNode, String reason, Occasion occasion) {
        this.occasion = occasion;
        this.atNanos = atNanos;
        this.firstNode = firstNode;
        this.reason = reason;
    }

    void addOccasion(Occasion later) {
        boolean isPartOfStart = occasion.kind() == Occasion.Kind.START && later.kind() == Occasion.Kind.JOIN;
        boolean lacksCause = occasion.kind() == Occasion.Kind.FALSE_ALARM || occasion.kind() == Occasion.Kind.UNKNOWN;
        if (lacksCause && later.isFailure()) {
            replacedOccasion = messages.isEmpty() ? Optional.empty() : Optional.of(occasion);
            occasion = later;
        } else if (later.changesMembers() && !isPartOfStart) {
            laterOccasions.add(later);
        }
    }

    public long atNanos() {
        return atNanos;
    }

    public Address firstNode() {
        return firstNode;
    }

    public String reason() {
        return reason;
    }

    public Occasion occasion() {
        return occasion;
    }

    public Optional<String> leader() {
        return leader;
    }

    public long agreedAtNanos() {
        return agreedAtNanos;
    }

    public boolean hasLeaderSteppedDown() {
        return hasLeaderSteppedDown;
    }

    /// The kinds of the election's messages, each as often as it was sent.
    public Multiset<String> messages() {
        return Multisets.unmodifiableMultiset(messages);
    }

    /// How often a node has taken the lead.
    public int winsOf(Address node) {
        return winners.count(node);
    }

    /// What it belongs to, such as `at the start and after p7's crash`.
    public String phrase() {
        return Multimaps.index(occasions(), Occasion::kind).asMap().values().stream()
                .map(Occasion::phrase)
                .collect(Collectors.joining(" and "));
    }

    public ImmutableSet<Occasion.Kind> kindsOfOccasions() {
        return occasions().stream().map(Occasion::kind).collect(ImmutableSet.toImmutableSet());
    }

    private Set<Occasion> occasions() {
        Set<Occasion> all = new LinkedHashSet<>();
        replacedOccasion.ifPresent(all::add);
        all.add(occasion);
        all.addAll(laterOccasions);
        return all;
    }

    /// The highest node that has started and won more than once.
    public Optional<Address> repeatedWinner() {
        return ranking().reversed().stream()
                .filter(node -> holders.count(node) > 1 && winners.count(node) > 1)
                .findFirst();
    }

    /// Whether the nodes are still electing because they have wrongly given up this leader.
    boolean isFalseAlarmAbout(Address node) {
        return leader.isEmpty() && occasion.equals(new Occasion(Occasion.Kind.FALSE_ALARM, node.host()));
    }

    public boolean hasSeveralOccasions() {
        return occasions().size() > 1;
    }

    boolean isUnderWay() {
        return leader.isEmpty() || !inFlight.isEmpty();
    }

    /// Whether it ended without a repetition, each message to a live node arrived once, and no node failed or joined
    /// meanwhile.
    public boolean isUndisturbed() {
        return !isDisturbed && !isUnderWay() && !holders.isEmpty();
    }

    /// All nodes, live or dead, from the lowest to the highest.
    public ImmutableList<Address> ranking() {
        return members.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(order))
                .map(Map.Entry::getKey)
                .collect(ImmutableList.toImmutableList());
    }

    public ImmutableSet<Address> dead() {
        return ImmutableSet.copyOf(dead);
    }

    /// The number of nodes that started it by themselves.
    public int starters() {
        return starters.size();
    }

    /// The node that has started it, if no other node has started by itself.
    public Optional<Address> onlyStarter() {
        return starters.size() == 1 && !beganAsReaction ? Optional.of(firstNode) : Optional.empty();
    }

    /// The number of elections that single nodes held in it.
    public int held() {
        return holders.size();
    }

    public boolean isStartedByAllAtOnce() {
        return starters.size() == members.size() && held() == members.size() && lastStartNanos == atNanos;
    }

    /// The rank of the lowest starter, from 1, if all live nodes from it upwards held one election each and only one
    /// won.
    public OptionalInt cascadeFrom() {
        ImmutableList<Address> ranking = ranking();
        int lowest = Iterables.indexOf(ranking, holders::contains);
        boolean isCascade = lowest >= 0
                && winners.size() == 1
                && ranking.stream().skip(lowest).allMatch(node -> dead.contains(node) || holders.count(node) == 1);
        return isCascade ? OptionalInt.of(lowest + 1) : OptionalInt.empty();
    }

    /// The longest time that one of its messages or their acknowledgements took.
    public Duration longestDelay() {
        return Duration.ofNanos(longestDelayNanos);
    }

    /// The time from its last message to the next election, or to the end of the run.
    public Duration silence() {
        return Duration.ofNanos(untilNanos - lastSendNanos);
    }
}
