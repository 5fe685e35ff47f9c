package dsim.algorithms.torrent.history;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.PeerMessage.Handshake;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.Left;
import dsim.check.Measurement;
import dsim.document.Numbers;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// The downloads of a run: when each node joined, had the whole file and left, and how much it has sent.
public final class Downloads implements MessageSink {

    private static final long NEVER = Long.MAX_VALUE;

    public static final class Member {
        private final long joinedAt;
        private final boolean hasFile;
        private final boolean isFreeRider;

        /// When it received the last piece, in nanoseconds since the run began.
        private long completedAt = NEVER;

        private long leftAt = NEVER;

        /// The bytes of pieces that others have received from it.
        private long sent;

        private Member(long joinedAt, boolean hasFile, boolean isFreeRider) {
            this.joinedAt = joinedAt;
            this.hasFile = hasFile;
            this.isFreeRider = isFreeRider;
        }

        public long completedAt() {
            return completedAt;
        }

        public long sent() {
            return sent;
        }

        /// Whether it has joined without the file, and has it now.
        public boolean isComplete() {
            return completedAt != NEVER;
        }

        /// The time from joining to the last piece.
        public double seconds() {
            return Numbers.inSeconds(completedAt - joinedAt);
        }

        /// How long it was there until a time.
        public double presence(long untilNanos) {
            return Numbers.inSeconds(Math.max(0, Math.min(leftAt, untilNanos) - joinedAt));
        }
    }

    /// The members, by host name alone. A peer is known by the address of its socket, whose port differs from the
    /// node's port.
    private final Map<String, Member> members = new LinkedHashMap<>();

    /// The running nodes that still download.
    private final Set<Address> unfinished = new LinkedHashSet<>();

    private final Map<ByteString, Address> nodesByPeerId = new HashMap<>();

    /// The node behind each connection that a live peer has accepted. The address of such a connection does not name
    /// its node.
    private final Map<Address, Address> callers = new HashMap<>();

    private long lastCompletedAt;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            unfinished.remove(event.node());
        } else if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Piece piece) {
            Member member =
                    members.get(callers.getOrDefault(event.peer(), event.peer()).host());
            if (member != null) {
                member.sent += piece.block().length();
            }
        } else if (event.subject() instanceof Handshake handshake) {
            onHandshake(event, handshake.peerId());
        } else if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            observe(event);
        }
    }

    private void onHandshake(TraceEvent event, ByteString peerId) {
        Address sender = nodesByPeerId.get(peerId);
        if (event.kind() == TraceEvent.Kind.SEND) {
            nodesByPeerId.put(peerId, event.node());
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && sender != null
                && !members.containsKey(event.peer().host())) {
            callers.put(event.peer(), sender);
        }
    }

    private void observe(TraceEvent event) {
        if (event.subject() instanceof Joined joined) {
            onJoined(event, joined);
            return;
        }
        Member member = members.get(event.node().host());
        if (member != null && event.subject() instanceof Completed) {
            onCompleted(event, member);
        } else if (member != null && event.subject() instanceof Left) {
            member.leftAt = event.timeNanos();
        }
    }

    /// A download lasts from the first join until the node first has the file, however often the node restarts.
    private void onJoined(TraceEvent event, Joined joined) {
        Member member = members.computeIfAbsent(
                event.node().host(), _ -> new Member(event.timeNanos(), joined.missing() == 0, joined.isFreeRider()));
        member.leftAt = NEVER;
        if (joined.missing() == 0) {
            onCompleted(event, member); // it may have crashed just after it had stored the last piece
        } else if (!member.isComplete()) {
            unfinished.add(event.node());
        }
    }

    private void onCompleted(TraceEvent event, Member member) {
        unfinished.remove(event.node());
        if (!member.hasFile && !member.isComplete()) {
            member.completedAt = event.timeNanos();
            lastCompletedAt = event.timeNanos();
        }
    }

    /// The nodes of a group that have joined.
    public List<Member> members(List<Address> group) {
        return group.stream()
                .map(Address::host)
                .filter(members::containsKey)
                .map(members::get)
                .toList();
    }

    /// The download times of some nodes. A node that lacks the whole file is left out.
    public DoubleSummaryStatistics seconds(List<Address> nodes) {
        return members(nodes).stream()
                .filter(Member::isComplete)
                .mapToDouble(Member::seconds)
                .summaryStatistics();
    }

    /// When the last node so far had the whole file, in seconds since the run began. Each group that needs the file has
    /// a part, which is NaN while one of the group's running nodes lacks the file.
    public Measurement distributionTime(List<Distribution.Party> parties) {
        ImmutableMap<String, Double> parts = parties.stream()
                .filter(party -> !party.hasFile())
                .collect(ImmutableMap.toImmutableMap(Distribution.Party::name, party -> timeOf(party.nodes())));
        long complete = members.values().stream().filter(Member::isComplete).count();
        OptionalDouble last = OptionalDouble.of(Numbers.inSeconds(lastCompletedAt));
        return complete == 0
                ? new Measurement(0, OptionalDouble.empty(), /* isParted= */ false, parts)
                : new Measurement(complete, last, /* isParted= */ false, parts).without(unfinished);
    }

    private double timeOf(List<Address> group) {
        if (group.stream().anyMatch(unfinished::contains)) {
            return Double.NaN;
        }
        return members(group).stream()
                .filter(Member::isComplete)
                .mapToDouble(member -> Numbers.inSeconds(member.completedAt))
                .max()
                .orElse(Double.NaN);
    }

    /// The number of nodes that have received the whole file.
    public Measurement completed() {
        return Measurement.of(members.size(), (double)
                members.values().stream().filter(Member::isComplete).count());
    }

    /// The mean time from joining to the last piece, of all nodes and by what they contribute.
    public Measurement downloadTime() {
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        if (members.values().stream().anyMatch(each -> each.isFreeRider)) {
            put(parts, "uploading", each -> !each.isFreeRider);
            put(parts, "free-riding", each -> each.isFreeRider);
        }
        long complete = members.values().stream().filter(Member::isComplete).count();
        return complete == 0
                ? Measurement.NONE
                : Measurement.of(complete, mean(_ -> true), parts.buildOrThrow())
                        .without(unfinished);
    }

    /// How much longer nodes that upload nothing need than the others.
    public Measurement slowdown() {
        double slowdown = mean(each -> each.isFreeRider) / mean(each -> !each.isFreeRider);
        return Double.isNaN(slowdown)
                ? Measurement.NONE
                : Measurement.of(members.size(), slowdown).without(unfinished);
    }

    /// The mean number of nodes that download, in the second half of the time in which nodes join.
    public Measurement downloading() {
        return population(member -> member.joinedAt, member -> Math.min(member.completedAt, member.leftAt));
    }

    /// The mean number of nodes that have received the file and not left, in the second half of the time in which nodes
    /// join.
    public Measurement seeding() {
        return population(member -> member.completedAt, member -> member.leftAt);
    }

    private Measurement population(ToLongFunction<Member> from, ToLongFunction<Member> to) {
        long end = members.values().stream()
                .mapToLong(member -> member.joinedAt)
                .max()
                .orElse(0);
        long begin = end / 2;
        if (end == 0) {
            return Measurement.NONE;
        }
        double nanos = members.values().stream()
                .filter(member -> !member.hasFile)
                .mapToDouble(member ->
                        Math.max(0, Math.min(end, to.applyAsLong(member)) - Math.max(begin, from.applyAsLong(member))))
                .sum();
        return Measurement.of(members.size(), nanos / (end - begin));
    }

    private void put(ImmutableMap.Builder<String, Double> parts, String name, Predicate<Member> which) {
        double mean = mean(which);
        if (!Double.isNaN(mean)) {
            parts.put(name, mean);
        }
    }

    private double mean(Predicate<Member> which) {
        return members.values().stream()
                .filter(Member::isComplete)
                .filter(which)
                .mapToDouble(Member::seconds)
                .average()
                .orElse(Double.NaN);
    }
}
