package dsim.algorithms.gcd.live;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.LiveModel;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.history.ListedMembers;
import dsim.algorithms.gcd.protocol.GcdBullyConfig;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The GCD and the other members of a recorded `live bully`, with their joins, outages and returns. Times are in
/// milliseconds.
///
/// The members that were already in the group get 5 s to elect a leader before the recorded nodes start. Later members
/// join at the recorded times, counted from that moment.
///
/// For `live bully`, dsim also has to infer when the other programs crashed. If a real program stopped answering and
/// never came back, the scenario crashes its node. If a program closed or changed its port and later returned, the
/// scenario keeps its node down until that return. A leader does not count as crashed just because it ignored a probe,
/// the message that asks whether it is alive.
public final class GroupModel implements LiveModel {

    /// Members that the GCD already lists have this long to join and to elect a leader.
    private static final long LEAD = 5000;

    private static final long BETWEEN_JOINS = 20;

    /// A time in which nothing is heard of a member. Alone it shows no crash: the member may be slow, or ignore probes.
    private static final class Silence {
        final long since;

        /// Whether nothing listened at its address.
        boolean isRefused;

        /// Whether it has joined again at another address.
        boolean hasMoved;

        /// Whether a lower member has become the leader.
        boolean isReplaced;

        Silence(long since) {
            this.since = since;
        }
    }

    private static final class Member {
        final String name;
        final long start;
        long lastHeard;
        boolean wasHeard;

        /// The newest address at which it listens.
        String listener = "";

        Optional<Silence> silence = Optional.empty();

        Member(String name, long start, long lastHeard) {
            this.name = name;
            this.start = start;
            this.lastHeard = lastHeard;
        }
    }

    private final GcdBullyConfig config;

    /// The recorded members, in the order of their names p1, p2, ..., p10.
    private final Map<Integer, ProcessId> own = new TreeMap<>();

    private final Map<ProcessId, Member> others = new LinkedHashMap<>();
    private final Map<String, Member> byListener = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private IdOrder order;
    private boolean hasJoined;
    private long now;

    public GroupModel(GcdBullyConfig config) {
        this.config = config;
        this.order = config.order();
    }

    @Override
    public void on(TraceEvent event) {
        now = LEAD + event.timeNanos() / 1_000_000;
        Object subject = event.subject();
        Optional<Member> peer = Optional.ofNullable(byListener.get(event.peer().host()));
        if (event.kind() == TraceEvent.Kind.SEND && subject instanceof GroupMessage.Join join) {
            own.put(Integer.valueOf(event.node().host().replaceAll("[^0-9]", "")), join.id());
        } else if (event.kind() == TraceEvent.Kind.DELIVER) {
            onMessage(subject);
            peer.ifPresent(this::onHeard);
        } else if (event.kind() == TraceEvent.Kind.DISCONNECT && subject == DisconnectReason.REFUSED) {
            peer.filter(member -> member.listener.equals(event.peer().host()))
                    .ifPresent(member ->
                            silence(member, member.lastHeard < LEAD ? member.lastHeard : now).isRefused = true);
        } else if (subject instanceof Joined joined) {
            order = joined.order();
        } else if (subject instanceof AcceptedLeader accepted) {
            member(accepted.leader()).ifPresent(this::onHeard);
            onLeader(accepted.leader());
        } else if (subject instanceof BecameLeader became) {
            onLeader(became.self());
        } else if (subject instanceof LeaderLost lost) {
            member(lost.leader()).ifPresent(leader -> silence(leader, (leader.lastHeard + now) / 2));
        }
    }

    private void onMessage(Object message) {
        learn(ListedMembers.listedIn(message));
        if (message instanceof GroupMessage.Members) {
            hasJoined = true;
        } else if (message instanceof GroupMessage.Election election) {
            election.from().flatMap(this::member).ifPresent(this::onHeard);
        } else if (message instanceof GroupMessage.Ok ok) {
            ok.from().flatMap(this::member).ifPresent(this::onHeard);
        }
    }

    private void learn(Map<ProcessId, Address> members) {
        members.forEach((id, listener) -> member(id).ifPresent(member -> {
            if (!member.equals(byListener.put(listener.toString(), member))) {
                member.silence.ifPresent(silence -> silence.hasMoved = !member.listener.isEmpty());
                member.listener = listener.toString();
            }
        }));
    }

    /// Another program's member, which joins now if it is new.
    private Optional<Member> member(ProcessId id) {
        if (own.containsValue(id)) {
            return Optional.empty();
        }
        long start = hasJoined ? now : Math.min(LEAD / 2, BETWEEN_JOINS * (others.size() + 1));
        String name = "other" + (others.size() + 1);
        return Optional.of(others.computeIfAbsent(id, _ -> new Member(name, start, hasJoined ? now : LEAD - 1)));
    }

    /// A member that is heard again has been down only if its port shows it.
    private void onHeard(Member member) {
        member.silence
                .filter(silence -> silence.hasMoved || (silence.isRefused && member.wasHeard))
                .ifPresent(silence -> {
                    faults.add(fault(silence.since, "crash", member));
                    faults.add(fault(Math.max(now, silence.since) + 1, "restart", member));
                });
        member.silence = Optional.empty();
        member.wasHeard = true;
        member.lastHeard = now + 2;
    }

    /// The present silence of a member, which begins at a time if there is none.
    private static Silence silence(Member member, long since) {
        Silence silence = member.silence.orElseGet(
                () -> new Silence(Math.max(since, Math.max(member.lastHeard, member.start + 1))));
        member.silence = Optional.of(silence);
        return silence;
    }

    private void onLeader(ProcessId leader) {
        others.forEach(
                (id, member) -> member.silence.ifPresent(silence -> silence.isReplaced |= order.isAbove(id, leader)));
    }

    /// The crashes of members that were never heard again. The recording may have ended just before an answer.
    private List<String> lastCrashes() {
        return others.values().stream()
                .flatMap(member -> member
                        .silence
                        .filter(silence -> silence.isRefused || silence.isReplaced || silence.hasMoved)
                        .map(silence -> fault(silence.since, "crash", member))
                        .stream())
                .toList();
    }

    private static String fault(long at, String kind, Member member) {
        return "{at: " + at + "ms, " + kind + ": " + member.name + "}";
    }

    @Override
    public boolean isAnswer(Object request, Object message) {
        return (request instanceof GroupMessage.Join && message instanceof GroupMessage.Members)
                || (request instanceof GroupMessage.Election && message instanceof GroupMessage.Ok)
                || (request instanceof GroupMessage.Probe && message instanceof GroupMessage.ProbeAnswer);
    }

    @Override
    public int crossingsPerAnswer() {
        return 4;
    }

    @Override
    public Parts parts() {
        if (!hasJoined) {
            throw new IllegalArgumentException("no member has received the list of the GCD");
        }
        ImmutableList.Builder<String> nodes = ImmutableList.builder();
        nodes.add("gcd: {run: gcd, params: {dialect: "
                + config.format().dialect().name().toLowerCase(Locale.ROOT) + "}}");
        others.forEach((id, member) -> nodes.add(member.name + ": {run: gcd-bully, params: *params, identity: "
                + yaml(id) + ", start: {at: " + member.start + "ms}}"));
        return new Parts(
                Duration.ofMillis(LEAD),
                ImmutableMap.of(
                        "params.gcd",
                        "gcd",
                        "params.order",
                        Ascii.toLowerCase(order.name()),
                        "params.group-order",
                        "",
                        "identity",
                        own.values().stream().map(GroupModel::yaml).collect(Collectors.joining(", ", "[", "]"))),
                nodes.build(),
                ImmutableList.copyOf(Iterables.concat(faults, lastCrashes())),
                ImmutableList.of("{always: at-most-one-leader}", agreement()),
                ImmutableList.of(
                        "The other members run dsim's algorithm with the recorded parameters, not their own code.",
                        "A member that was never heard again crashes here; it may have been slow or cut off.",
                        "A silence that ended is left out, unless the member had closed or changed its port.",
                        "Outages that no recorded member noticed are missing."));
    }

    /// Returns the check for agreement. If fewer than two members survive, agreement at any time is sufficient.
    private String agreement() {
        return own.size() + others.size() - lastCrashes().size() < 2
                ? "{sometimes: leader-agreed}"
                : "{eventually: leader-agreed, within: 20s, after: calm}";
    }

    private static String yaml(ProcessId id) {
        return "{days: " + id.days() + ", su-id: " + id.suId() + "}";
    }
}
