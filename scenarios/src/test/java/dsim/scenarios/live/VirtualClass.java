package dsim.scenarios.live;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.HostContext;
import dsim.actor.Observation;
import dsim.algorithms.bully.BullyMessage;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.OppositeOrders;
import dsim.algorithms.ring.RingMessage;
import dsim.random.Rng;
import dsim.scenarios.live.plan.PlannedNode;
import dsim.scenarios.model.Group;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Supplier;

/// Three processes of an election in virtual time. Each has its own options, and loses everything when it is started
/// again.
final class VirtualClass {

    private record Task(Duration at, long number, Runnable work) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparing(Task::at).thenComparingLong(Task::number));
    private final Map<Address, Member> members = new HashMap<>();
    private final String algorithm;
    private final String params;
    private Duration now = Duration.ofSeconds(1);
    private long scheduled;

    /// The number of ELECTION, OK and COORDINATOR messages so far.
    long electionMessages;

    /// The number of warnings about an order so far, including the warnings that were taken back.
    long warnings;

    /// The delays of the next message's copies, in milliseconds. A lost message has no copy.
    Supplier<int[]> delays = () -> new int[] {3};

    VirtualClass(String algorithm, String params) {
        this.algorithm = algorithm;
        this.params = params;
    }

    /// Starts a process in place of the node's earlier process. An old process behaves like release 0.14.0.
    @SuppressWarnings("unchecked") // the actors get only each other's messages
    void start(int node, String order, boolean isOld) {
        String yaml = "{stop: {at: 1h}, nodes: {p: {run: %s, count: 3, params: {%s, order: %s}}}}"
                .formatted(algorithm, params, order);
        ActorFactory<?, ?> factory = PlannedNode.of(LiveRuns.read(yaml).orThrow(), ImmutableMap.of())
                .get(node - 1)
                .actor();
        Member member = new Member(
                Group.address("p" + node), isOld ? 0 : now.toNanos(), (ActorFactory<Object, Object>) factory);
        members.put(member.address, member);
        member.actor.onStart();
    }

    void elect(int node) {
        member(node)
                .actor
                .onMessage(
                        Address.of("client", 0),
                        algorithm.equals("ring") ? new RingMessage.StartElection() : new BullyMessage.StartElection());
    }

    void pass(int seconds) {
        Duration end = now.plusSeconds(seconds);
        while (!tasks.isEmpty() && tasks.element().at().compareTo(end) <= 0) {
            now = tasks.element().at();
            tasks.remove().work().run();
        }
        now = end;
    }

    /// Whom p1, p2 and p3 take for the leader; 0 for nobody.
    List<Long> leaders() {
        return List.of(member(1).leader, member(2).leader, member(3).leader);
    }

    /// The nodes of whose order a node warns, once for each warning.
    List<String> blamedBy(int node) {
        return member(node).blamed.stream().sorted().toList();
    }

    private Member member(int node) {
        return Objects.requireNonNull(members.get(Group.address("p" + node)));
    }

    private Task schedule(Duration delay, Runnable work) {
        Task task = new Task(now.plus(delay), scheduled++, work);
        tasks.add(task);
        return task;
    }

    private final class Member implements HostContext<Object, Object> {

        private final Address address;
        private final long base;
        private final Actor<Object, Object> actor;
        private final Duration startedAt = now;
        private final Map<Object, Task> timers = new HashMap<>();
        private final List<String> blamed = new ArrayList<>();
        private long leader;

        Member(Address address, long base, ActorFactory<Object, Object> factory) {
            this.address = address;
            this.base = base;
            this.actor = factory.create(this);
        }

        @Override
        public void send(Address to, Object message) {
            if (BullyMessage.COUNTED.containsKey(message.getClass())
                    || RingMessage.COUNTED.containsKey(message.getClass())) {
                electionMessages++;
            }
            for (int millis : delays.get()) {
                schedule(
                        Duration.ofMillis(millis),
                        () -> Optional.ofNullable(members.get(to))
                                .ifPresent(receiver -> receiver.actor.onMessage(address, message)));
            }
        }

        @Override
        public void setTimer(Object timer, Duration delay) {
            cancelTimer(timer);
            timers.put(timer, schedule(delay, () -> {
                if (members.containsValue(this)) {
                    actor.onTimer(timer);
                }
            }));
        }

        @Override
        public void cancelTimer(Object timer) {
            tasks.remove(timers.remove(timer));
        }

        @Override
        public void emit(Observation observation) {
            if (observation instanceof ElectionObservation.BecameLeader became) {
                leader = became.self().days();
            } else if (observation instanceof ElectionObservation.AcceptedLeader accepted) {
                leader = accepted.leader().days();
            } else if (observation instanceof ElectionObservation) {
                leader = 0;
            } else if (observation instanceof OppositeOrders.OrderDiffers differs) {
                warnings++;
                blamed.add(differs.member().host());
            } else if (observation instanceof OppositeOrders.OrderAgrees agrees) {
                blamed.remove(agrees.member().host());
            }
        }

        @Override
        public Address self() {
            return address;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plus(now);
        }

        @Override
        public Duration uptime() {
            return now.minus(startedAt);
        }

        @Override
        public boolean hasOtherProcesses() {
            return true;
        }

        @Override
        public long processBase() {
            return base;
        }

        @Override
        public Optional<Object> restoredState() {
            return Optional.empty();
        }

        @Override
        public void persist(Object state) {}

        @Override
        public void close(Address peer) {}

        @Override
        public void adjustClock(Duration by) {}

        @Override
        public Rng random(String purpose) {
            throw new UnsupportedOperationException();
        }
    }
}
