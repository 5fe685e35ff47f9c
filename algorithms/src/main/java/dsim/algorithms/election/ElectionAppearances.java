package dsim.algorithms.election;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithms.election.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.ElectionObservation.Joined;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Shows the leader of each node, and which nodes are electing. A leader that should not lead, and one that is missing, stand out. */
public final class ElectionAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private final Leadership leadership = new Leadership();
    private final Map<ProcessId, Address> nodes = new HashMap<>();

    /** Where members listen: also those in other programs, and nodes that have not joined yet. */
    private final Map<ProcessId, Address> listeners = new HashMap<>();

    private final Set<Address> members = new HashSet<>();
    private final Set<Address> electing = new HashSet<>();
    private IdOrder order = IdOrder.LARGEST;

    /** Whether a node has started an election since all agreed. */
    private boolean hasElected;

    /** Notes where a member listens. Returns whether it is no node of this election. */
    public boolean learn(ProcessId id, Address listener) {
        listeners.put(id, listener);
        return !nodes.containsKey(id);
    }

    /** The name of the node with an id; the id itself for a member of another program. */
    public String nameOf(ProcessId id) {
        return Optional.ofNullable(nodes.getOrDefault(id, listeners.get(id)))
                .map(Address::name)
                .filter(name -> !name.contains(":"))
                .orElse(id.toString());
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        Address node = event.node();
        Object subject = event.subject();
        if (subject instanceof Joined joined) {
            nodes.put(joined.self(), node);
            members.add(node);
            order = joined.order();
        }
        boolean isOther = event.kind() == TraceEvent.Kind.OBSERVATION && !(subject instanceof ElectionObservation);
        if (isOther || !members.contains(node) || !TraceSink.STATE_CHANGES.contains(event.kind())) {
            return ImmutableMap.of();
        }
        if (subject instanceof ElectionStarted || subject instanceof ElectionRestarted) {
            electing.add(node);
        } else if (event.kind() != TraceEvent.Kind.PAUSE && event.kind() != TraceEvent.Kind.RESUME) {
            electing.remove(node);
        }
        List<Address> leaders = leadership.holders();
        boolean wasAgreed = leadership.isAgreed();
        int live = leadership.live();
        leadership.on(event);
        Map<Address, Appearance> changed = new LinkedHashMap<>();
        if (live != leadership.live() || !leaders.equals(leadership.holders())) {
            leadership.statuses().forEach(member -> changed.put(member.node(), of(member)));
        }
        Appearance own = of(leadership.status(node));
        boolean isFirstElection = !hasElected && electing.contains(node) && event.timeNanos() > 0;
        hasElected = !leadership.isAgreed() && (hasElected || electing.contains(node));
        changed.put(node, isFirstElection || wasAgreed != leadership.isAgreed() ? own.news(news(event, own)) : own);
        return ImmutableMap.copyOf(changed);
    }

    /** The agreement has begun or ended, or the first election since then has started. */
    private String news(TraceEvent event, Appearance own) {
        if (leadership.isAgreed()) {
            return leadership.live() < 2
                    ? ""
                    : "all running nodes follow " + leadership.holders().get(0).host();
        } else if (event.kind() != TraceEvent.Kind.OBSERVATION) {
            return "";
        }
        String node = event.node().host();
        if (event.subject() instanceof ElectionObservation.LeaderLost) {
            return node + " misses its leader";
        }
        return electing.contains(event.node())
                ? node + " starts an election"
                : own.pointer().isPresent() ? node + " " + own.label() : node + " " + own.group();
    }

    private Appearance of(MemberStatus member) {
        if (!member.up()) {
            return Appearance.of("").group("takes no part");
        } else if (member.leader().isEmpty()) {
            return electing.contains(member.node())
                    ? Appearance.of("electing").group("is electing").share(1)
                    : Appearance.of("no leader").wrong("knows no leader");
        }
        ProcessId id = member.leader().get();
        return id.equals(member.self()) ? leader(member) : follower(id);
    }

    private Appearance leader(MemberStatus member) {
        if (!member.isLive()) {
            return Appearance.of("was leading");
        } else if (leadership.holders().size() > 1) {
            return Appearance.of("one of " + leadership.holders().size() + " leaders")
                    .wrong("leads beside another leader");
        }
        Optional<MemberStatus> higher = leadership.statuses().stream()
                .filter(other -> other.isLive() && order.isAbove(other.self(), member.self()))
                .max((one, other) -> order.compare(one.self(), other.self()));
        return higher.map(other -> Appearance.of("leader, but " + other.node().host() + " outranks it")
                        .wrong("leads although a running node outranks it"))
                .orElse(Appearance.of(""));
    }

    private Appearance follower(ProcessId id) {
        Address leader = nodes.get(id);
        if (leader == null) {
            Appearance follower = Appearance.of("follows " + id).group("follows " + id);
            return Optional.ofNullable(listeners.get(id)).map(follower::pointer).orElse(follower);
        }
        Appearance follower = Appearance.of("follows " + leader.host()).pointer(leader);
        return leadership.holders().contains(leader)
                ? follower.group(follower.label())
                : follower.wrong("follows a node that does not lead");
    }
}
