package dsim.algorithms.election.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Appearance.Meaning;
import dsim.algorithm.Deployment;
import dsim.algorithms.election.history.Leadership;
import dsim.algorithms.election.history.MemberStatus;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Shows the leader of each node, and which nodes are electing. A wrong leader stands out, but waiting for a leader is
/// neutral.
public final class ElectionAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final String WAITING = "no leader";

    private final Leadership leadership = new Leadership();
    private final Map<ProcessId, Address> nodes = new HashMap<>();

    /// Where members listen: also those in other programs, and nodes that have not joined yet.
    private final Map<ProcessId, Address> listeners = new HashMap<>();

    private final Set<Address> members = new HashSet<>();
    private final Set<Address> electing = new HashSet<>();
    /// The running leaders, in the order in which they began to lead.
    private final List<Address> bySeniority = new ArrayList<>();

    private IdOrder order = IdOrder.LARGEST;

    /// Whether a node has started an election since all agreed.
    private boolean hasElected;

    /// The places of the nodes on their ring, as shares of a turn; empty if they form no ring.
    private final Map<Address, Double> turns = new HashMap<>();

    /// The appearances of an election on a ring. Beside other algorithms, the picture has no room for the ring.
    public static ElectionAppearances onRing(Deployment<?> run) {
        ElectionAppearances appearances = new ElectionAppearances();
        List<Address> ring = run.others().isEmpty() ? run.nodes() : List.of();
        for (int i = 0; i < ring.size(); i++) {
            appearances.turns.put(ring.get(i), (double) i / ring.size());
        }
        return appearances;
    }

    /// Notes where a member listens. Returns whether it is no node of this election.
    public boolean learn(ProcessId id, Address listener) {
        listeners.put(id, listener);
        return !nodes.containsKey(id);
    }

    /// The addresses of all known members, including the members of other programs.
    Map<ProcessId, Address> addresses() {
        Map<ProcessId, Address> all = new HashMap<>(listeners);
        all.putAll(nodes);
        return all;
    }

    /// The status of the node with an id; empty for a member of another program.
    Optional<MemberStatus> status(ProcessId id) {
        return Optional.ofNullable(nodes.get(id)).map(leadership::status);
    }

    /// The name of the node with an id; the id itself for a member of another program.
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
        bySeniority.retainAll(leadership.holders());
        leadership.holders().stream()
                .filter(holder -> !bySeniority.contains(holder))
                .forEach(bySeniority::add);
        Map<Address, Appearance> changed = new LinkedHashMap<>();
        if (live != leadership.live() || !leaders.equals(leadership.holders())) {
            leadership.statuses().forEach(member -> changed.put(member.node(), of(member)));
        }
        Appearance own = of(leadership.status(node));
        boolean isFirstElection = !hasElected && electing.contains(node) && event.timeNanos() > 0;
        hasElected = !leadership.isAgreed() && (hasElected || electing.contains(node));
        changed.put(
                node,
                isFirstElection || wasAgreed != leadership.isAgreed()
                        ? own.news(news(event, state(leadership.status(node), Appearance::of)))
                        : own);
        return ImmutableMap.copyOf(changed);
    }

    /// The agreement has begun or ended, or the first election since then has started.
    private String news(TraceEvent event, Appearance own) {
        if (leadership.isAgreed()) {
            return leadership.live() < 2
                    ? ""
                    : "all running members follow "
                            + leadership.holders().getFirst().host();
        } else if (event.kind() != TraceEvent.Kind.OBSERVATION) {
            return "";
        }
        String node = event.node().host();
        if (event.subject() instanceof ElectionObservation.LeaderLost) {
            return node + " misses its leader";
        }
        if (own.label().equals(WAITING)) {
            return node + " knows no leader";
        }
        if (electing.contains(event.node())) {
            return node + " starts an election";
        }
        return node + " " + (own.pointer().isPresent() ? own.label() : own.group());
    }

    /// The label begins with the member's id, unless the node's name already shows the id.
    Appearance of(MemberStatus member) {
        String id = member.self().toString();
        boolean isInName = member.node().host().replaceFirst("^\\D+", "").equals(id);
        Appearance look = state(member, words -> Appearance.of(isInName ? words : withId(id, words)));
        Double turn = turns.get(member.node());
        return turn == null ? look : look.turn(turn);
    }

    private static String withId(String id, String words) {
        return "id " + id + (words.isEmpty() ? "" : ", " + words);
    }

    private Appearance state(MemberStatus member, Function<String, Appearance> labelled) {
        if (!member.up()) {
            return labelled.apply("").group("takes no part", Meaning.ABSENT);
        } else if (member.leader().isEmpty()) {
            return electing.contains(member.node())
                    ? labelled.apply("electing")
                            .group("is electing", Meaning.PENDING)
                            .share(1)
                    : labelled.apply(WAITING);
        }
        ProcessId id = member.leader().get();
        return id.equals(member.self()) ? leader(member, labelled) : follower(id, labelled);
    }

    private Appearance leader(MemberStatus member, Function<String, Appearance> labelled) {
        if (!member.isLive()) {
            return labelled.apply("was leading");
        } else if (leadership.holders().size() > 1) {
            Appearance rival = labelled.apply("one of " + leadership.holders().size() + " leaders");
            return bySeniority.indexOf(member.node()) > 0 ? rival.wrong("began to lead beside another leader") : rival;
        }
        return highestAbove(member.self())
                .map(other -> labelled.apply("leader, but " + other.node().host() + " outranks it")
                        .wrong("leads although a running node outranks it"))
                .orElse(labelled.apply(""));
    }

    private Optional<MemberStatus> highestAbove(ProcessId id) {
        return leadership.statuses().stream()
                .filter(other -> other.isLive() && order.isAbove(other.self(), id))
                .max((one, other) -> order.compare(one.self(), other.self()));
    }

    /// On a ring, a node may learn who has won before the winner does.
    private Appearance follower(ProcessId id, Function<String, Appearance> labelled) {
        Address leader = nodes.get(id);
        if (leader == null) {
            Appearance follower = labelled.apply("follows " + id).group("follows " + id, Meaning.SETTLED);
            return Optional.ofNullable(listeners.get(id)).map(follower::pointer).orElse(follower);
        }
        Appearance follower = labelled.apply("follows " + leader.host()).pointer(leader);
        return leadership.holders().contains(leader)
                        || (leadership.status(leader).isLive()
                                && highestAbove(id).isEmpty())
                ? follower.group("follows " + leader.host(), Meaning.SETTLED)
                : follower.wrong("follows a node that does not lead");
    }
}
