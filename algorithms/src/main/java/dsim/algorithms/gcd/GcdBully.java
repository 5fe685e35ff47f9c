package dsim.algorithms.gcd;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Range;
import dsim.algorithms.election.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.ElectionObservation.Joined;
import dsim.algorithms.election.ElectionObservation.Withdrew;
import dsim.algorithms.election.KnownLeader;
import dsim.algorithms.election.PendingTimer;
import dsim.algorithms.election.ProcessId;
import dsim.algorithms.gcd.GcdObservation.FailureFeigned;
import dsim.algorithms.gcd.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.GcdObservation.MembersReceived;
import dsim.algorithms.gcd.GroupMessage.Coordinator;
import dsim.algorithms.gcd.GroupMessage.Election;
import dsim.algorithms.gcd.GroupMessage.Greeting;
import dsim.algorithms.gcd.GroupMessage.Hello;
import dsim.algorithms.gcd.GroupMessage.Join;
import dsim.algorithms.gcd.GroupMessage.Members;
import dsim.algorithms.gcd.GroupMessage.Ok;
import dsim.algorithms.gcd.GroupMessage.Probe;
import dsim.algorithms.gcd.GroupMessage.ProbeAnswer;
import dsim.algorithms.gcd.GroupMessage.Reply;
import dsim.algorithms.gcd.MessageFormat.Announcing;
import dsim.algorithms.gcd.MessageFormat.Asking;
import dsim.algorithms.pickle.PythonText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Leader election by the Bully algorithm among the members of a GCD's group: the highest live member leads.
 *
 * <p>Source: the handouts of lab 2 of CPSC 5520, fall 2019 to fall 2025, after H. Garcia-Molina, <i>Elections in a Distributed
 * Computing System</i>, IEEE Trans. Computers C-31(1), 1982. A member joins and holds an election: it sends ELECTION to all higher
 * members and leads if none of them answers in time. It answers an ELECTION and holds its own election. It probes its leader; when
 * that fails, it joins again and holds an election. Each request uses a connection of its own.
 *
 * <p>Additions, because connections fail and the programs of the course differ:
 *
 * <ul>
 *   <li>An announcement from a lower member triggers an election. Messages that arrive within {@link GcdBullyConfig#answerWithin}
 *       after an election belong to that election, which limits the pace at which members with different orders contend.
 *   <li>An announcement from a member below a live leader is ignored: the leader is asked first, by an ELECTION, so that it
 *       announces itself again.
 *   <li>Only a leader answers probes. A leader probes the higher members.
 *   <li>An announcement without a name means the highest listed member that answers probes.
 *   <li>A leader that is announced again though it does not answer probes is taken for a program without them. It is checked by an
 *       ELECTION after {@value #MAX_UNANSWERED_PROBES} probes.
 *   <li>Each peer gets messages in the shape that it uses itself, see {@link PeerShapes}.
 *   <li>The GCD is asked again for the address of a member that is known by its identity only.
 * </ul>
 *
 * <p>Known limits: two members may lead while messages take longer than {@code answerWithin}, or while members have different
 * orders; at most {@value #MAX_MEMBERS} members are known.
 */
public final class GcdBully implements Actor<GroupMessage, GcdBully.Timer> {

    /** At most one of them is set, apart from {@link #FAILURE} and {@link #RECOVERY}. */
    public enum Timer {
        NEXT_JOIN,
        GCD_TIMEOUT,
        ANSWER_TIMEOUT,
        /** A higher member has answered, but no COORDINATOR has arrived. */
        COORDINATOR_TIMEOUT,
        /** The election is over, and its late messages have arrived. */
        GRACE_PERIOD,
        NEXT_PROBE,
        PROBE_TIMEOUT,
        FAILURE,
        RECOVERY
    }

    private static final int MAX_MEMBERS = 300;

    private static final Range<Duration> TO_FAILURE = new Range<>(Duration.ZERO, Duration.ofSeconds(10));
    private static final Range<Duration> FAILURE = new Range<>(Duration.ofSeconds(1), Duration.ofSeconds(4));

    /** A leader without probes is checked by an ELECTION after so many of them. It then announces itself again. */
    private static final int MAX_UNANSWERED_PROBES = 10;

    private final ProcessId self;
    private final GcdBullyConfig config;
    private final Context<GroupMessage, Timer> context;
    private final KnownLeader leader;
    private final PendingTimer<Timer> timer;
    private final PeerShapes shapes;

    /** All other known members, live or dead. */
    private final Map<ProcessId, Address> members = new LinkedHashMap<>();

    /** Members with an open request, by address. */
    private final Map<Address, ProcessId> asked = new LinkedHashMap<>();

    /** Higher members that refused the connection in this election. */
    private final Set<ProcessId> disconnected = new LinkedHashSet<>();

    /** Leaders that have not answered their last probe. */
    private final Set<ProcessId> silent = new LinkedHashSet<>();

    /** Probes that the leader has not answered since it was last known to be alive. */
    private int unansweredProbes;

    /** The lower member that has announced itself while the leader is checked. That ends in following one of them. */
    private Optional<ProcessId> challenger = Optional.empty();

    /** The leader that was announced before this member had joined. */
    private Optional<ProcessId> announcedBefore = Optional.empty();

    private boolean hasMembers;
    private boolean hasJoined;
    private boolean isFeigning;

    /** Whether a lower member has announced itself in the grace period, or while the leader is checked. */
    private boolean isContested;

    /**
     * One member.
     *
     * @param self its identity
     */
    GcdBully(ProcessId self, GcdBullyConfig config, Context<GroupMessage, Timer> context) {
        this.self = self;
        this.config = config;
        this.context = context;
        this.leader = new KnownLeader(self, context);
        this.timer = new PendingTimer<>(context);
        this.shapes = new PeerShapes(config.format());
    }

    static ActorFactory<GroupMessage, Timer> factory(
            ImmutableMap<Address, ProcessId> identities, GcdBullyConfig config) {
        return context -> new GcdBully(Objects.requireNonNull(identities.get(context.self())), config, context);
    }

    @Override
    public void onStart() {
        join();
        planFailure();
    }

    // ---- joining

    private void join() {
        context.close(config.gcd());
        context.send(config.gcd(), new Join(self, context.self()));
        timer.set(Timer.GCD_TIMEOUT, config.answerWithin());
    }

    private void onGcdAnswer(GroupMessage answer) {
        context.close(config.gcd());
        if (answer instanceof Members received) {
            Set<Address> listeners = new LinkedHashSet<>(received.members().values());
            members.entrySet()
                    .removeIf(each -> listeners.contains(each.getValue())
                            && !received.members().entrySet().contains(each));
            merge(received.members());
            context.emit(new MembersReceived(received.members().size()));
            hasMembers = true;
            if (isUnknown(announcedBefore)) {
                announcedBefore = Optional.empty();
                join();
            } else {
                joined();
            }
        } else {
            String text = answer instanceof Reply reply ? reply.text() : "an invalid answer";
            context.emit(new GcdRefused(PythonText.line(text)));
            notJoined();
        }
    }

    private void onNoGcd(String why) {
        context.close(config.gcd());
        context.emit(new GcdUnreachable(why));
        notJoined();
    }

    private void joined() {
        announcedBefore = Optional.empty();
        if (!hasJoined) {
            hasJoined = true;
            context.emit(new Joined(self, config.order()));
        }
        elect();
    }

    /** A member that has received the list once can continue without the GCD. */
    private void notJoined() {
        if (hasMembers) {
            joined();
        } else {
            timer.set(Timer.NEXT_JOIN, config.joinAgainAfter());
        }
    }

    // ---- messages

    @Override
    public void onMessage(Address from, GroupMessage message) {
        if (from.equals(config.gcd())) {
            if (timer.isFor(Timer.GCD_TIMEOUT)) {
                onGcdAnswer(message);
            }
        } else if (asked.containsKey(from)) {
            onAnswer(from, message);
        } else if (isFeigning || isIgnored()) {
            context.close(from);
        } else {
            onRequest(from, message);
            context.close(from);
        }
    }

    private boolean isIgnored() {
        return config.unheard() > 0 && context.random("unheard").chance(config.unheard());
    }

    private void onRequest(Address from, GroupMessage message) {
        if (message instanceof Election election) {
            onElection(from, election);
        } else if (message instanceof Coordinator coordinator) {
            onCoordinator(coordinator);
        } else if (message instanceof Probe) {
            onProbe(from);
        } else if (message instanceof Hello) {
            context.send(from, Greeting.to(from));
        } else if (message instanceof Ok ok) {
            merge(ok.members());
            onOk();
        }
    }

    private void onAnswer(Address from, GroupMessage message) {
        ProcessId peer = Objects.requireNonNull(asked.remove(from));
        context.close(from);
        if (message instanceof Ok ok) {
            merge(ok.members());
            shapes.onAnswer(peer);
            onOk();
        } else if (message instanceof ProbeAnswer) {
            silent.remove(peer);
            onProbeAnswer();
        }
    }

    private void onElection(Address from, Election election) {
        merge(election.members());
        election.from().filter(members::containsKey).ifPresent(peer -> shapes.onElection(peer, election));
        Ok ok = new Ok(Optional.of(self), allMembers(), election.shape().flatMap(asking -> asking.answering));
        context.send(from, ok);
        election.from().map(members::get).ifPresent(listener -> {
            if (election.callsBack() && !asked.containsKey(listener)) {
                context.send(listener, ok);
                context.close(listener);
            }
        });
        if (hasJoined
                && !isElecting()
                && challenger.isEmpty()
                && !timer.isFor(Timer.GRACE_PERIOD)
                && !timer.isFor(Timer.GCD_TIMEOUT)) {
            if (isUnknown(election.from())) {
                join();
            } else {
                elect();
            }
        }
    }

    private void onOk() {
        if (timer.isFor(Timer.ANSWER_TIMEOUT)) {
            timer.set(Timer.COORDINATOR_TIMEOUT, config.coordinatorWithin());
        } else if (timer.isFor(Timer.PROBE_TIMEOUT) && isCheckedByElection()) {
            stopAsking();
            unansweredProbes = 0;
            rest();
        }
    }

    private void onCoordinator(Coordinator coordinator) {
        merge(coordinator.members());
        coordinator.leader().filter(members::containsKey).ifPresent(peer -> shapes.onCoordinator(peer, coordinator));
        Optional<ProcessId> announced = coordinator.leader().or(() -> likelyLeader(coordinator.members()));
        if (!hasJoined) {
            announcedBefore = announced;
        } else if (announced.equals(Optional.of(self))) {
            return;
        } else if (announced.isPresent() && isAbove(announced.get(), self)) {
            onHigherLeader(announced.get());
        } else if (timer.isFor(Timer.GRACE_PERIOD) || challenger.isPresent()) {
            isContested = true;
        } else if (!isElecting() && !timer.isFor(Timer.GCD_TIMEOUT)) {
            elect();
        }
    }

    /** A member below the leader may announce itself because it could not reach the leader, or because that has failed. */
    private void onHigherLeader(ProcessId announced) {
        Optional<ProcessId> current = leader.id().filter(id -> isAbove(id, announced) && members.containsKey(id));
        if (current.isPresent()) {
            stopAsking();
            challenger = Optional.of(announced);
            ask(current.get(), election(current.get(), shapes.asking(current.get())));
            timer.set(Timer.PROBE_TIMEOUT, config.answerWithin());
        } else {
            follow(announced);
        }
    }

    private void follow(ProcessId newLeader) {
        stopAsking();
        unansweredProbes = 0;
        leader.accept(newLeader);
        timer.set(Timer.GRACE_PERIOD, config.answerWithin());
    }

    /** The leader of an announcement without a name. */
    private Optional<ProcessId> likelyLeader(ImmutableMap<ProcessId, Address> listed) {
        ImmutableList<ProcessId> candidates = (listed.isEmpty() ? members : listed)
                .keySet().stream()
                        .filter(id -> isAbove(id, self) && !(isElecting() && disconnected.contains(id)))
                        .sorted(config.order())
                        .collect(ImmutableList.toImmutableList());
        return Streams.findLast(candidates.stream().filter(id -> !silent.contains(id)))
                .or(() -> Streams.findLast(candidates.stream()));
    }

    private void onProbe(Address from) {
        if (leader.isSelf()) {
            context.send(from, new ProbeAnswer());
        }
    }

    private void onProbeAnswer() {
        if (timer.isFor(Timer.PROBE_TIMEOUT)) {
            stopAsking();
            if (leader.isSelf()) {
                elect();
            } else {
                rest();
            }
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (peer.equals(config.gcd()) && timer.isFor(Timer.GCD_TIMEOUT)) {
            onNoGcd(GcdObservation.why(why));
        }
        ProcessId unanswered = asked.remove(peer);
        if (unanswered != null) {
            onNoAnswer(unanswered, why == DisconnectReason.CLOSED);
        } else if (why == DisconnectReason.CLOSED) {
            context.close(peer);
        }
    }

    /**
     * A request has ended without an answer.
     *
     * @param isClosed whether the peer closed the connection in good order: then it may still answer on another one
     */
    private void onNoAnswer(ProcessId peer, boolean isClosed) {
        boolean isChecking = timer.isFor(Timer.PROBE_TIMEOUT) && !leader.isSelf() && isCheckedByElection();
        if (isClosed && (isChecking || timer.isFor(Timer.ANSWER_TIMEOUT))) {
            shapes.otherAsking(peer).ifPresent(shape -> ask(peer, election(peer, Optional.of(shape))));
        } else if (timer.isFor(Timer.ANSWER_TIMEOUT)) {
            disconnected.add(peer);
            if (disconnected.containsAll(above())) {
                lead();
            }
        } else if (timer.isFor(Timer.PROBE_TIMEOUT) && !leader.isSelf()) {
            if (isClosed) {
                onNoProbeAnswer();
            } else {
                onLeaderFailure();
            }
        } else if (timer.isFor(Timer.PROBE_TIMEOUT) && asked.isEmpty()) {
            rest();
        }
    }

    // ---- timers

    @Override
    public void onTimer(Timer fired) {
        if (fired == Timer.FAILURE) {
            feignFailure();
            return;
        } else if (fired == Timer.RECOVERY) {
            isFeigning = false;
            onStart();
            return;
        }
        timer.fired();
        switch (fired) {
            case NEXT_JOIN -> join();
            case GCD_TIMEOUT ->
                onNoGcd("no answer within " + config.answerWithin().toMillis() + " ms");
            case ANSWER_TIMEOUT -> lead();
            case COORDINATOR_TIMEOUT -> {
                context.emit(new ElectionRestarted());
                askHigherMembers();
            }
            case GRACE_PERIOD -> {
                if (isContested) {
                    elect();
                } else {
                    rest();
                }
            }
            case NEXT_PROBE -> probe();
            case PROBE_TIMEOUT -> onNoProbeAnswer();
            default -> throw new AssertionError("unhandled: " + fired);
        }
    }

    // ---- the election

    private void elect() {
        leader.startElection();
        askHigherMembers();
    }

    private void askHigherMembers() {
        stopAsking();
        isContested = false;
        disconnected.clear();
        ImmutableList<ProcessId> above = above();
        if (above.isEmpty()) {
            lead();
            return;
        }
        above.forEach(id -> ask(id, election(id, shapes.asking(id))));
        timer.set(Timer.ANSWER_TIMEOUT, config.answerWithin());
    }

    private Election election(ProcessId to, Optional<Asking> shape) {
        return new Election(Optional.of(self), Optional.of(to), allMembers(), shape);
    }

    private void ask(ProcessId peer, GroupMessage request) {
        Address address = members.get(peer);
        if (address != null) {
            context.close(address);
            asked.put(address, peer);
            context.send(address, request);
        }
    }

    /** Answers to earlier requests do not matter any more. */
    private void stopAsking() {
        asked.keySet().forEach(context::close);
        asked.clear();
        challenger = Optional.empty();
    }

    private void lead() {
        stopAsking();
        leader.accept(self);
        ImmutableMap<ProcessId, Address> upToSelf = allMembers().entrySet().stream()
                .filter(each -> !isAbove(each.getKey(), self))
                .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, Map.Entry::getValue));
        members.forEach((id, address) -> {
            context.close(address);
            for (Optional<Announcing> shape : shapes.announcing(id)) {
                context.send(address, new Coordinator(Optional.of(self), Optional.of(id), upToSelf, shape));
                context.close(address);
            }
        });
        timer.set(Timer.GRACE_PERIOD, config.answerWithin());
    }

    // ---- probes

    /** A follower probes its leader. A leader probes the higher members, which were dead when it began to lead. */
    private void probe() {
        if (isUnknown(leader.id())) {
            join();
            return;
        }
        probed().forEach(id -> ask(id, isCheckedByElection() ? election(id, shapes.asking(id)) : new Probe()));
        timer.set(Timer.PROBE_TIMEOUT, config.answerWithin());
    }

    private ImmutableList<ProcessId> probed() {
        return leader.isSelf() ? above() : leader.id().map(ImmutableList::of).orElse(ImmutableList.of());
    }

    private boolean isCheckedByElection() {
        return challenger.isPresent() || unansweredProbes >= MAX_UNANSWERED_PROBES;
    }

    /** Waits for the next probe, if there is a member to probe. */
    private void rest() {
        timer.cancel();
        if (!probed().isEmpty()) {
            config.probeAfter().ifPresent(pause -> timer.set(Timer.NEXT_PROBE, drawn("probe", pause)));
        }
    }

    /** The first silence of a leader counts as its failure. If it is announced again, it has no probes. */
    private void onNoProbeAnswer() {
        if (leader.isSelf()) {
            stopAsking();
            rest();
        } else if (isCheckedByElection() || leader.id().filter(silent::add).isPresent()) {
            onLeaderFailure();
        } else {
            unansweredProbes++;
            stopAsking();
            rest();
        }
    }

    private void onLeaderFailure() {
        if (challenger.isPresent()) {
            follow(challenger.get());
        } else {
            stopAsking();
            leader.lose();
            join();
        }
    }

    // ---- pretended failures

    private void planFailure() {
        if (config.feign()) {
            context.setTimer(Timer.FAILURE, drawn("failure", TO_FAILURE));
        }
    }

    private void feignFailure() {
        Duration length = drawn("failure length", FAILURE);
        isFeigning = true;
        hasJoined = false;
        leader.forget();
        timer.cancel();
        stopAsking();
        context.close(config.gcd());
        context.emit(new FailureFeigned(length));
        context.emit(new Withdrew());
        context.setTimer(Timer.RECOVERY, length);
    }

    private Duration drawn(String purpose, Range<Duration> range) {
        return context.random(purpose).between(range.low(), range.high());
    }

    // ---- members

    /** Adds members whose address is not taken, so that made-up identities cannot multiply the requests to one address. */
    private void merge(ImmutableMap<ProcessId, Address> received) {
        Set<Address> taken = new LinkedHashSet<>(members.values());
        taken.add(context.self());
        taken.add(config.gcd());
        received.forEach((id, address) -> {
            if (!id.equals(self) && (members.containsKey(id) || members.size() < MAX_MEMBERS) && taken.add(address)) {
                members.put(id, address);
            }
        });
    }

    /** Whether the address of a member is unknown: it has joined later, and the GCD knows it. */
    private boolean isUnknown(Optional<ProcessId> id) {
        return id.filter(known -> !known.equals(self) && !members.containsKey(known))
                .isPresent();
    }

    private ImmutableMap<ProcessId, Address> allMembers() {
        return ImmutableMap.<ProcessId, Address>builder()
                .putAll(members)
                .put(self, context.self())
                .buildOrThrow();
    }

    private ImmutableList<ProcessId> above() {
        return members.keySet().stream().filter(id -> isAbove(id, self)).collect(ImmutableList.toImmutableList());
    }

    private boolean isAbove(ProcessId one, ProcessId other) {
        return config.order().isAbove(one, other);
    }

    private boolean isElecting() {
        return timer.isFor(Timer.ANSWER_TIMEOUT) || timer.isFor(Timer.COORDINATOR_TIMEOUT);
    }
}
