package dsim.algorithms.election.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionObservation.Withdrew;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.check.RoleTracker;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The role `leader`: live nodes that consider themselves the leader. Dead and paused nodes neither lead nor follow.
public final class Leadership implements RoleTracker, StateSink {

    public static final Aggregate<Leadership> OF_RUN = new Aggregate<>(Leadership::new);

    private final Map<Address, MemberStatus> statuses = new LinkedHashMap<>();
    private final Set<Address> leading = new LinkedHashSet<>();

    /// The leaders that live nodes accept.
    private final Multiset<ProcessId> accepted = HashMultiset.create();

    /// The ids of all nodes that ever joined.
    private final Set<ProcessId> ids = new HashSet<>();

    private final Set<Address> haveFollowed = new HashSet<>();

    /// Whether no live node led when a node last went down or was paused.
    private boolean wasLeftWithoutLeader;

    private int live;
    private long takeovers;
    private ImmutableList<Address> holders = ImmutableList.of();

    @Override
    @SuppressWarnings("ReferenceEquality") // an unchanged status is the same object
    public void on(TraceEvent event) {
        MemberStatus before = statuses.get(event.node());
        if (event.kind() == TraceEvent.Kind.OBSERVATION && event.subject() instanceof Joined joined) {
            ids.add(joined.self());
            replace(before, MemberStatus.joined(event.node(), joined.self()), event);
        } else if (before != null) {
            MemberStatus after = after(event, before);
            if (after != before) {
                replace(before, after, event);
            }
        }
    }

    private static MemberStatus after(TraceEvent event, MemberStatus status) {
        return switch (event.kind()) {
            case OBSERVATION -> after(event.subject(), status);
            case START -> MemberStatus.joined(status.node(), status.self());
            case CRASH -> status.down();
            case PAUSE -> status.paused(true);
            case RESUME -> status.paused(false);
            default -> status;
        };
    }

    private static MemberStatus after(Object subject, MemberStatus status) {
        if (!(subject instanceof ElectionObservation observation)) {
            return status;
        }
        return switch (observation) {
            case Withdrew _ -> status.down();
            case BecameLeader became -> status.accepting(Optional.of(became.self()));
            case AcceptedLeader accepted -> status.accepting(Optional.of(accepted.leader()));
            case Joined _, LeaderLost _, ElectionStarted _, ElectionRestarted _ -> status.accepting(Optional.empty());
        };
    }

    /// The current leaders, in the order in which they became one.
    @Override
    public ImmutableList<Address> holders() {
        return holders;
    }

    String name(Address node) {
        return status(node).name();
    }

    /// The status of a node.
    ///
    /// @throws IllegalArgumentException if it never joined
    public MemberStatus status(Address node) {
        MemberStatus status = statuses.get(node);
        if (status == null) {
            throw new IllegalArgumentException("never joined an election: " + node);
        }
        return status;
    }

    /// The status of all nodes that ever joined, in the order in which they did.
    public Collection<MemberStatus> statuses() {
        return Collections.unmodifiableCollection(statuses.values());
    }

    /// The name of the node with an id; the id itself for a member of another program.
    String nameOf(ProcessId id) {
        return statuses.values().stream()
                .filter(status -> status.self().equals(id))
                .map(status -> status.node().host())
                .findFirst()
                .orElse(id.toString());
    }

    boolean leads(ProcessId id) {
        return holders.stream().anyMatch(node -> status(node).self().equals(id));
    }

    /// Describes the first node whose view is wrong: it follows the wrong node or none, or was replaced as leader
    /// during a pause.
    Optional<String> disagreement() {
        for (MemberStatus member : statuses.values()) {
            Optional<ProcessId> leader = member.leader();
            if (member.isLive() && leader.isEmpty() && !holders.isEmpty()) {
                return Optional.of(member.node().host() + " knows no leader");
            } else if (member.isLive() && leader.isPresent() && ids.contains(leader.get()) && !leads(leader.get())) {
                return Optional.of(member.node().host() + " follows " + nameOf(leader.get()) + ", which does not lead");
            } else if (member.paused() && leader.equals(Optional.of(member.self())) && !holders.isEmpty()) {
                return Optional.of(member.node().host() + " is paused and still thinks that it leads");
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> holderElsewhere() {
        return outsider().map(ProcessId::toString);
    }

    /// How often a node has become a leader.
    long takeovers() {
        return takeovers;
    }

    public int live() {
        return live;
    }

    /// Whether one node leads and all live nodes know it.
    public boolean isAgreed() {
        return holders.size() == 1
                && accepted.size() == live
                && accepted.count(status(holders.getFirst()).self()) == live;
    }

    /// Whether all live nodes follow the same leader, which may be another program.
    public boolean hasCommonLeader() {
        return isAgreed() || outsider().isPresent();
    }

    /// The leader that all live nodes follow, if it is another program and no node of this run.
    Optional<ProcessId> outsider() {
        return accepted.size() == live && accepted.elementSet().size() == 1
                ? Optional.of(accepted.iterator().next()).filter(id -> !ids.contains(id))
                : Optional.empty();
    }

    private void replace(@Nullable MemberStatus before, MemberStatus after, TraceEvent event) {
        statuses.put(event.node(), after);
        if (before != null && before.isLive()) {
            live--;
            if (before.leader().isPresent()) {
                accepted.remove(before.leader().get());
            }
        }
        if (after.isLive()) {
            live++;
            if (after.leader().isPresent()) {
                accepted.add(after.leader().get());
            }
        }
        boolean led = before != null && before.leads();
        if (after.leads() != led) {
            if (led) {
                leading.remove(event.node());
            } else {
                leading.add(event.node());
                takeovers++;
            }
            holders = ImmutableList.copyOf(leading);
        }
        if (before != null && before.isLive() && !after.isLive()) {
            wasLeftWithoutLeader = holders.isEmpty();
        } else if (after.isLive() && !after.leads() && after.leader().isPresent()) {
            haveFollowed.add(event.node());
        }
    }

    /// Whether a former follower leads, after the last failure of a node had left the others without a leader.
    boolean hasFollowerTakenOver() {
        return wasLeftWithoutLeader && holders.stream().anyMatch(haveFollowed::contains);
    }
}
