package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Range;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.check.Doubt;
import dsim.check.RoleTracker;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.program.watch.Identities;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides which node an id means, if programs have no rule for `id`.
///
/// Ids are the nodes' [numbers][Numberings], unless the lines show otherwise. If p4 says `self` while p3 names 3, there
/// are two leaders, or else the ids begin at 0. So this class reads the lines twice: [#byNumbers] and [#byClaims]. A
/// verdict on which the readings differ is [in doubt][#doubtAboutNumbers], until a leader confirms its number, or a
/// second leader is followed under another node's number too. For programs that never say `self`, [FirstId] decides
/// whether the ids begin at 0.
final class LeaderReadings implements RoleTracker, Doubt.Source {

    /// The leader that a program names since some time, and the leader that it had named before.
    private record Statement(String leader, long sinceNanos, String former) {
        static final Statement NONE = new Statement(WatchRule.NONE, -1, WatchRule.NONE);
    }

    /// Another node names its own number while the claimant says `self`.
    private record Conflict(Address claimant, String text) {}

    /// The ports that a program may bind without privileges.
    private static final Range<Integer> PORTS = Range.closed(1024, 65_535);

    private static final ImmutableSet<TraceEvent.Kind> KINDS =
            Sets.immutableEnumSet(Sets.union(STATE_CHANGES, ImmutableSet.of(TraceEvent.Kind.DELIVER)));

    private final Numberings numberings;
    private final Leaders byNumbers;
    private final Leaders byClaims;
    private final FirstId firstId;

    /// The programs that have a rule for `leader`, but none for `id`.
    private final Set<Address> withoutId = new HashSet<>();

    /// The programs that have a rule with `leader: self`, but none for `id`.
    private final Set<Address> claiming = new HashSet<>();

    /// The programs that have started, and have a rule neither for `id` nor with `leader: self`.
    private final Set<Address> numbered = new LinkedHashSet<>();

    /// The id that a program has named after `self`, without a sign that it belongs to a new leader.
    private final Map<Address, String> namedAfterClaim = new LinkedHashMap<>();

    /// The leaders that all nodes have followed under each name that is no node's number.
    private final SetMultimap<String, Address> followedUnder = LinkedHashMultimap.create();

    private final Map<Address, Statement> statements = new LinkedHashMap<>();

    /// The ids that the lines have shown. Both readings use them.
    private final Map<Address, String> confirmed = new HashMap<>();

    /// The name that all other nodes used when they first followed each leader.
    private final Map<Address, String> firstNames = new HashMap<>();

    /// The leaders that all nodes have followed under the number of one of the followers.
    private final Set<Address> misnumbered = new HashSet<>();

    /// The programs that have said `self` at any time.
    private final Set<Address> everClaimed = new HashSet<>();

    private Optional<Conflict> conflict = Optional.empty();

    /// The first conflict that has outlasted its instant.
    private Optional<Conflict> lastingConflict = Optional.empty();

    private Optional<String> hiddenLeader = Optional.empty();
    private long nowNanos;

    LeaderReadings(List<Deployment.NodeGroup<ProgramSettings>> groups) {
        numberings = new Numberings(groups);
        byNumbers = new Leaders(groups, confirmed, this::ownerOf);
        byClaims = new Leaders(groups, confirmed, _ -> Optional.empty());
        firstId = new FirstId(groups, numberings);
        for (Deployment.NodeGroup<ProgramSettings> group : groups) {
            if (group.config().namesLeadersWithoutId()) {
                withoutId.addAll(group.nodes());
            }
            if (group.config().leadsWithoutId()) {
                claiming.addAll(group.nodes());
            }
        }
    }

    private Optional<Address> ownerOf(String number) {
        return numberings.ownerOf(number).filter(node -> claiming.contains(node) && !isRenumbered());
    }

    private boolean isNumberOf(String id, Address node) {
        return ownerOf(id).equals(Optional.of(node));
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER) {
            firstId.onDelivery(event);
            return;
        }
        if (event.timeNanos() > nowNanos && lastingConflict.isEmpty()) {
            lastingConflict = conflict;
        }
        nowNanos = event.timeNanos();
        if (event.subject() instanceof ProgramObservation.KnowsLeader knows && numbered.contains(event.node())) {
            numberings.onNamed(Identities.normalized(knows.leader()));
            renumber();
        }
        byNumbers.on(event);
        byClaims.on(event);
        firstId.on(event);
        if (event.subject() instanceof ProgramObservation.HasId && withoutId.contains(event.node())) {
            numbered.add(event.node());
            renumber();
        }
        if (event.subject() instanceof ProgramObservation.KnowsLeader knows && withoutId.contains(event.node())) {
            onStatement(event.node(), Identities.normalized(knows.leader()));
        }
        if (!withoutId.isEmpty() && !(event.subject() instanceof ProgramObservation.Output)) {
            byClaims.sharedName(/* silentMax= */ 0).ifPresent(name -> onSharedName(name, event.node()));
            byNumbers.update();
            byClaims.update();
            conflict = findConflict();
        }
    }

    private void renumber() {
        Map<Address, String> ids = numberings.ids();
        for (Address node : numbered) {
            byNumbers.renumber(node, Optional.ofNullable(ids.get(node)));
            byClaims.renumber(node, Optional.ofNullable(ids.get(node)));
        }
    }

    /// A node shows its id by saying both `self` and the id in one instant.
    private void onStatement(Address node, String leader) {
        Statement last = statements.getOrDefault(node, Statement.NONE);
        if (last.leader.equals(leader)) {
            return;
        }
        statements.put(node, new Statement(leader, nowNanos, last.leader));
        if (leader.equals(WatchRule.SELF)) {
            everClaimed.add(node);
        }
        List<String> both = List.of(last.leader, leader);
        if (last.sinceNanos == nowNanos && both.contains(WatchRule.SELF)) {
            both.stream().filter(id -> isNumberOf(id, node)).forEach(id -> confirm(node, id));
            if (isUnplaced(leader) && confirmed.keySet().containsAll(byClaims.claimants())) {
                confirm(node, leader);
            }
        }
        if (last.leader.equals(WatchRule.SELF) && lacksSuccessor(node, leader)) {
            namedAfterClaim.putIfAbsent(node, leader);
        }
    }

    /// Whether a node would resign by naming this id, although no node that may have the id has said that it leads.
    private boolean lacksSuccessor(Address node, String id) {
        return ownerOf(id)
                .map(owner -> !owner.equals(node) && !confirmed.containsKey(owner) && !everClaimed.contains(owner))
                .orElseGet(() -> isUnplaced(id)
                        && confirmed.isEmpty()
                        && byClaims.claimants().isEmpty());
    }

    private String mayBeOwnId(Address winner, String id) {
        return winner.host() + " said that it leads, and then named " + byClaims.written(id)
                + ", which may be its own id";
    }

    /// Whether an id is neither a known node's nor an address.
    private boolean isUnplaced(String id) {
        return Leaders.isName(id) && byNumbers.nodeOf(id).isEmpty() && !byNumbers.isAddress(id);
    }

    /// Learns from a moment in which all live followers use one name.
    private void onSharedName(String name, Address speaker) {
        if (byClaims.isAgreed()) {
            onAgreement(name, byClaims.claimants().getFirst(), speaker);
        } else if (confirmed.keySet().containsAll(byClaims.claimants())) {
            onNameWithoutClaim(name);
        }
    }

    private void onAgreement(String name, Address leader, Address speaker) {
        if (ownerOf(name).isEmpty()) {
            followedUnder.put(name, leader);
        }
        numberings.narrow(name, leader);
        boolean areAllLive = withoutId.stream().allMatch(byClaims::isLive);
        if (isNumberOf(name, leader)) {
            if (lastingConflict.stream().allMatch(first -> first.claimant.equals(leader) && areAllLive)) {
                confirm(leader, name);
            }
        } else if (!speaker.equals(leader)) {
            if (findConflict().isPresent()) {
                misnumbered.add(leader);
            }
            if (areAllLive) {
                onNameOfLeader(name, leader);
            }
        }
    }

    /// A node has only one id. If its followers change to another id, they may mean a leader that has not said `self`.
    private void onNameOfLeader(String name, Address leader) {
        String first = firstNames.computeIfAbsent(leader, _ -> name);
        if (!first.equals(name) && byNumbers.nodeOf(name).isEmpty()) {
            hiddenLeader = Optional.of(leader.host() + " says that it leads, but its followers have named both "
                    + byClaims.written(first) + " and " + byClaims.written(name));
        }
    }

    /// A winner may print `self`, and then its id when its own announcement arrives.
    private void onNameWithoutClaim(String name) {
        boolean isClaimPending = statements.values().stream().anyMatch(last -> last.leader.equals(WatchRule.SELF));
        List<Address> winners = statements.entrySet().stream()
                .filter(each -> each.getValue().leader.equals(name)
                        && each.getValue().former.equals(WatchRule.SELF))
                .map(Map.Entry::getKey)
                .filter(node -> !isClaimPending && byClaims.isLive(node))
                .toList();
        winners.stream().filter(node -> isNumberOf(name, node)).forEach(node -> confirm(node, name));
        if (winners.isEmpty() || !isUnplaced(name)) {
            return;
        }
        Address winner = winners.getFirst();
        boolean isOwnId = winners.size() == 1
                && firstNames.getOrDefault(winner, name).equals(name)
                && withoutId.stream().allMatch(node -> byClaims.isLive(node) || confirmed.containsKey(node));
        if (isOwnId) {
            confirm(winner, name);
        } else {
            hiddenLeader = Optional.of(mayBeOwnId(winner, name));
        }
    }

    /// Notes a node's id, which also settles an earlier dispute about the numbers.
    private void confirm(Address node, String id) {
        numberings.narrow(id, node);
        confirmed.put(node, id);
        lastingConflict = Optional.empty();
    }

    private Optional<Conflict> findConflict() {
        List<Address> claimants = byClaims.claimants();
        return claimants.stream()
                .filter(leader -> claiming.contains(leader) && !confirmed.containsKey(leader))
                .flatMap(leader -> byNumbers.claimants().stream()
                        .filter(node -> !claimants.contains(node))
                        .map(node -> new Conflict(
                                leader, mayBe(node, byClaims.followedBy(node).orElseThrow(), leader))))
                .findFirst();
    }

    private String mayBe(Address follower, String id, Address leader) {
        return byClaims.follows(follower, id) + ", which may be the leader " + leader.host()
                + ownerOf(id).map(owner -> " or " + owner.host()).orElse("");
    }

    /// The reading in which each number is the id of its node.
    Leaders byNumbers() {
        return byNumbers;
    }

    /// The reading in which only `self` and the confirmed numbers make a leader.
    Leaders byClaims() {
        return byClaims;
    }

    /// Whether the lines have shown that the ids are not the numbers.
    boolean isRenumbered() {
        return misnumbered.size() > 1 && confirmed.isEmpty();
    }

    FirstId firstId() {
        return firstId;
    }

    /// The reading that faults and pictures follow.
    Leaders likely() {
        return firstId.reading().orElseGet(this::assumed);
    }

    /// Whether a node has said that another node is its leader.
    boolean follows(Address follower, Address leader) {
        Leaders leaders = likely();
        return leaders.followedBy(follower)
                .filter(id -> id.equals(WatchRule.OTHER)
                        ? leaders.holders().contains(leader)
                        : leaders.nodeOf(id).equals(Optional.of(leader)))
                .isPresent();
    }

    @Override
    public List<Doubt> doubts() {
        return firstId.doubt().stream().toList();
    }

    /// The likely reading, apart from the question of the [first id][FirstId]. A conflict makes it [#byClaims].
    Leaders assumed() {
        return isRenumbered() || conflict.or(() -> lastingConflict).isPresent() ? byClaims : byNumbers;
    }

    /// Says why the ids may not be the numbers: there is a conflict, or the nodes agree only if the ids are others.
    Optional<String> doubtAboutNumbers() {
        return conflict.or(() -> lastingConflict).map(Conflict::text).or(this::doubtAboutSharedName);
    }

    private Optional<String> doubtAboutSharedName() {
        Optional<String> name = byClaims.sharedName(/* silentMax= */ 0);
        if (name.isEmpty() || !byClaims.isAgreed()) {
            return Optional.empty();
        }
        return byNumbers
                .objection()
                .map(objection ->
                        mayBe(objection.node(), name.get(), byClaims.claimants().getFirst()));
    }

    /// Says that the live nodes now follow an id which may belong to one of them, although neither reading sees a
    /// leader.
    Optional<String> unknownLeader() {
        // Without a rule for 'self', the leader itself may seem to know no leader.
        return byClaims.sharedName(/* silentMax= */ claiming.isEmpty() ? 1 : 0)
                .filter(name ->
                        !withoutId.isEmpty() && byNumbers.claimants().isEmpty() && isUnplaced(name) && !isPort(name))
                .map(name -> "the nodes follow " + byClaims.written(name) + ", but no rule has given a node that 'id'");
    }

    /// A program may name its leader by a bare port. If no node has bound that port, the nodes follow nobody.
    private static boolean isPort(String id) {
        Integer number = Ints.tryParse(id);
        return number != null && PORTS.contains(number);
    }

    /// Says which lines, at any time so far, suggest that a node has led under an id that neither reading knows.
    Optional<String> hiddenLeader() {
        return hiddenLeader.or(() -> namedAfterClaim.entrySet().stream()
                .filter(named -> !confirmed.containsKey(named.getKey())
                        && followedUnder.get(named.getValue()).stream().allMatch(named.getKey()::equals))
                .map(named -> mayBeOwnId(named.getKey(), named.getValue()))
                .findFirst());
    }

    @Override
    public ImmutableList<Address> holders() {
        return likely().holders();
    }
}
