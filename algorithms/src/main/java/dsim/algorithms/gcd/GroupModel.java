package dsim.algorithms.gcd;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.LiveModel;
import dsim.algorithms.election.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.ElectionObservation.LeaderLost;
import dsim.algorithms.election.ProcessId;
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

/** The GCD and the other members of a recorded {@code live bully}, with their joins, outages and returns. Times are in milliseconds. */
final class GroupModel implements LiveModel {

    /** Members that the GCD already lists have this long to join and to elect a leader. */
    private static final long LEAD = 5000;

    private static final long BETWEEN_JOINS = 20;

    private static final class Member {
        final String name;
        final long start;
        long lastHeard;
        boolean isDown;

        Member(String name, long start, long lastHeard) {
            this.name = name;
            this.start = start;
            this.lastHeard = lastHeard;
        }
    }

    private final GcdBullyConfig config;

    /** The recorded members, in the order of their names p1, p2, ..., p10. */
    private final Map<Integer, ProcessId> own = new TreeMap<>();

    private final Map<ProcessId, Member> others = new LinkedHashMap<>();
    private final Map<String, Member> byListener = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private boolean hasJoined;
    private long now;

    GroupModel(GcdBullyConfig config) {
        this.config = config;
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
            peer.ifPresent(member -> onSilent(member, member.lastHeard < LEAD ? member.lastHeard : now));
        } else if (subject instanceof AcceptedLeader accepted) {
            member(accepted.leader()).ifPresent(this::onHeard);
        } else if (subject instanceof LeaderLost lost) {
            member(lost.leader()).ifPresent(leader -> onSilent(leader, (leader.lastHeard + now) / 2));
        }
    }

    private void onMessage(Object message) {
        if (message instanceof GroupMessage.Members list) {
            learn(list.members());
            hasJoined = true;
        } else if (message instanceof GroupMessage.Election election) {
            learn(election.members());
            election.from().flatMap(this::member).ifPresent(this::onHeard);
        } else if (message instanceof GroupMessage.Ok ok) {
            learn(ok.members());
            ok.from().flatMap(this::member).ifPresent(this::onHeard);
        } else if (message instanceof GroupMessage.Coordinator coordinator) {
            learn(coordinator.members());
        }
    }

    private void learn(Map<ProcessId, Address> members) {
        members.forEach((id, listener) -> member(id).ifPresent(member -> byListener.put(listener.toString(), member)));
    }

    /** Another program's member, which joins now if it is new. */
    private Optional<Member> member(ProcessId id) {
        if (own.containsValue(id)) {
            return Optional.empty();
        }
        long start = hasJoined ? now : Math.min(LEAD / 2, BETWEEN_JOINS * (others.size() + 1));
        String name = "other" + (others.size() + 1);
        return Optional.of(others.computeIfAbsent(id, any -> new Member(name, start, hasJoined ? now : LEAD - 1)));
    }

    private void onHeard(Member member) {
        if (member.isDown) {
            faults.add("{at: " + (now + 1) + "ms, restart: " + member.name + "}");
        }
        member.isDown = false;
        member.lastHeard = now + 2;
    }

    private void onSilent(Member member, long since) {
        if (!member.isDown) {
            faults.add("{at: " + Math.max(since, Math.max(member.lastHeard, member.start + 1)) + "ms, crash: "
                    + member.name + "}");
        }
        member.isDown = true;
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
                        "identity",
                        own.values().stream().map(GroupModel::yaml).collect(Collectors.joining(", ", "[", "]"))),
                nodes.build(),
                ImmutableList.copyOf(faults),
                ImmutableList.of(
                        "{always: at-most-one-leader}", "{eventually: leader-agreed, within: 20s, after: calm}"),
                ImmutableList.of(
                        "The other members run dsim's algorithm with the recorded parameters, not their own code.",
                        "A member that fell silent crashes here; it may have been slow or cut off.",
                        "Outages that no recorded member noticed are missing."));
    }

    private static String yaml(ProcessId id) {
        return "{days: " + id.days() + ", su-id: " + id.suId() + "}";
    }
}
