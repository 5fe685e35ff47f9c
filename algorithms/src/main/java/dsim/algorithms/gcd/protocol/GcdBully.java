package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithm.Range;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.Withdrew;
import dsim.algorithms.election.protocol.KnownLeader;
import dsim.algorithms.election.protocol.PendingTimer;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdObservation.FailureFeigned;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
import dsim.algorithms.gcd.protocol.GroupMessage.Greeting;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.Ok;
import dsim.algorithms.gcd.protocol.GroupMessage.Probe;
import dsim.algorithms.gcd.protocol.GroupMessage.ProbeAnswer;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// Leader election by the Bully algorithm among the members of a GCD's group: the highest live member leads.
///
/// Source: the handouts of lab 2 of CPSC 5520, fall 2019 to fall 2025, after H. Garcia-Molina, _Elections in a
/// Distributed Computing System_, IEEE Trans. Computers C-31(1), 1982. A member joins and holds an election: it sends
/// ELECTION to all higher members and leads if none of them answers in time. It answers an ELECTION and holds its own
/// election. It probes its leader; when that fails, it joins again and holds an election. Each request uses a
/// connection of its own.
///
/// Connections fail, and the programs of the course differ. The allowances for that are in [LeaderWatch],
/// [GracePeriod], [SignsOfLife], [EndedMembers] and [PeerConnections]. In addition, an announcement from a lower member
/// triggers an election, only a leader answers probes, and the GCD is asked again for the address of a member that is
/// known by its identity only. A live member begins with an [OrderInquiry], because groups differ in who wins.
///
/// Known limits: two members may lead while messages take longer than `answerWithin`, or while members have different
/// orders; at most {@value KnownMembers#MAX_MEMBERS} members are known.
public final class GcdBully implements Actor<GroupMessage, GcdBully.Timer> {

    /// The timers of a member. At most one of them is set at a time, apart from [#FAILURE] and [#RECOVERY].
    public enum Timer {
        NEXT_JOIN,
        GCD_TIMEOUT,
        ANSWER_TIMEOUT,
        /// A higher member has answered, but no COORDINATOR has arrived.
        COORDINATOR_TIMEOUT,
        /// The election is over, and its late messages have arrived.
        GRACE_PERIOD,
        NEXT_PROBE,
        PROBE_TIMEOUT,
        FAILURE,
        RECOVERY,
        /// The time for a reaction to the question of an [OrderInquiry] is over.
        ORDER_TIMEOUT
    }

    private static final Range<Duration> TO_FAILURE = new Range<>(Duration.ZERO, Duration.ofSeconds(10));
    private static final Range<Duration> FAILURE = new Range<>(Duration.ofSeconds(1), Duration.ofSeconds(4));

    private final ProcessId self;
    private final GcdBullyConfig config;
    private final HostContext<GroupMessage, Timer> context;
    private final KnownLeader leader;
    private final PendingTimer<Timer> timer;
    private final KnownMembers members;
    private final GcdRegistration gcd;
    private final PeerConnections peers;
    private final SignsOfLife signs;
    private final EndedMembers ended = new EndedMembers();
    private final GracePeriod grace;
    private final LeaderWatch watch;
    private final OrderInquiry inquiry;

    private boolean isFeigning;

    GcdBully(ProcessId self, GcdBullyConfig config, Context<GroupMessage, Timer> context) {
        this.self = self;
        this.config = config;
        this.context = HostContext.of(context);
        this.leader = new KnownLeader(self, context);
        this.timer = new PendingTimer<>(context);
        this.members = new KnownMembers(self, context.self(), config);
        this.gcd = new GcdRegistration(self, config, context, members, timer, this::onListed);
        this.peers = new PeerConnections(self, members, config.format(), context);
        this.signs = new SignsOfLife(self, members);
        this.grace = new GracePeriod(config, timer, members, leader);
        this.watch = new LeaderWatch(
                config,
                context,
                timer,
                members,
                leader,
                peers,
                signs,
                new LeaderWatch.Reactions(this::follow, this::elect, this::onLeaderFailure));
        this.inquiry = new OrderInquiry(self, config, context, timer, members, peers, this::takePart);
    }

    public static ActorFactory<GroupMessage, Timer> factory(
            ImmutableMap<Address, ProcessId> identities, GcdBullyConfig config) {
        return context -> new GcdBully(Objects.requireNonNull(identities.get(context.self())), config, context);
    }

    @Override
    public void onStart() {
        gcd.join();
        planFailure();
    }

    private void onListed() {
        if (inquiry.isPending()) {
            inquiry.start();
        } else {
            takePart(Optional.empty());
        }
    }

    /// Holds an election, unless the election that the inquiry has caused already has a stronger winner.
    private void takePart(Optional<Coordinator> announcement) {
        gcd.takePart();
        Optional<ProcessId> winner = announcement
                .flatMap(received -> received.leader().or(() -> guessUnnamedLeader(received)))
                .filter(this::isAbove);
        winner.ifPresentOrElse(this::follow, this::elect);
    }

    // ---- the lab's rules

    /// Starts an election. A member also does this as soon as it has joined.
    private void elect() {
        leader.startElection();
        askHigherMembers();
    }

    /// Sends ELECTION to all higher members. If none of them answers in time, this member leads.
    private void askHigherMembers() {
        watch.stopAsking();
        grace.onElectionStarted();
        signs.onElectionStarted();
        ImmutableList<ProcessId> above = members.above();
        if (above.isEmpty()) {
            lead();
            return;
        }
        above.forEach(peers::sendElection);
        timer.set(Timer.ANSWER_TIMEOUT, config.answerWithin());
    }

    /// Sends COORDINATOR to all members.
    private void lead() {
        watch.stopAsking();
        leader.accept(self);
        peers.sendCoordinator();
        grace.begin();
    }

    /// Answers OK, and holds an election unless one is under way.
    private void onElection(Address from, Election election) {
        boolean isQuestion = config.informLatecomers() && election.isQuestionTo(self);
        if (isQuestion && inquiry.isPending()) {
            context.send(from, Reply.NOT_READY); // the new member then asks another member
            return;
        }
        peers.sendOk(from, election);
        if (inquiry.isRunning()) {
            inquiry.onElection(election);
        } else if (!needsOwnElection(election)) {
            if (isQuestion) {
                showOrderTo(election.asker());
            }
        } else if (members.isUnknown(election.from())) {
            gcd.join(); // asks for the sender's address; the election follows the GCD's answer or timeout
        } else {
            electWithLeader();
        }
    }

    /// A higher member has taken over, so this member waits for COORDINATOR.
    private void onOk(Ok ok) {
        if (timer.isFor(Timer.ANSWER_TIMEOUT)) {
            timer.set(Timer.COORDINATOR_TIMEOUT, config.coordinatorWithin());
        } else if (inquiry.isRunning()) {
            inquiry.onOk(ok);
        } else {
            watch.onOk();
        }
    }

    /// Asks the higher members again, because no COORDINATOR has followed the OK.
    private void repeatElection() {
        context.emit(new ElectionRestarted());
        askHigherMembers();
    }

    /// Follows a higher member, and challenges a lower or unknown member.
    private void onCoordinator(Coordinator coordinator) {
        Optional<ProcessId> announced = coordinator.leader().or(() -> guessUnnamedLeader(coordinator));
        if (inquiry.isRunning()) {
            inquiry.onAnnouncement(coordinator);
        } else if (!gcd.hasJoined()) {
            gcd.onEarlyAnnouncement(announced);
        } else if (announced.equals(Optional.of(self))) {
            return;
        } else if (announced.isPresent() && isAbove(announced.get())) {
            watch.onHigherLeader(announced.get());
        } else {
            challengeLowerLeader();
        }
    }

    /// Holds an election. If an election has just ended, or the leader is being asked, the new election waits.
    private void challengeLowerLeader() {
        if (grace.isRunning() || watch.isChallenged()) {
            grace.contest();
        } else if (!isElectionUnderWay()) {
            electWithLeader();
        }
    }

    private void follow(ProcessId newLeader) {
        watch.onLeaderAlive();
        leader.accept(newLeader);
        grace.begin();
        ended.markAlive(newLeader);
        callPossibleWinners();
    }

    /// Joins again after the leader has missed a probe. That updates the members, and starts an election.
    private void onLeaderFailure() {
        leader.lose();
        gcd.join();
    }

    // ---- allowances for lost messages, and for other programs

    /// Whether an ELECTION starts an election. It does not while this member joins, elects or asks its leader, or if
    /// the message is late.
    private boolean needsOwnElection(Election election) {
        return gcd.hasJoined() && !isElectionUnderWay() && !watch.isChallenged() && !grace.covers(election);
    }

    /// Reacts to a question that starts no election as a new election would. A new member would take silence for a sign
    /// that it is the weaker of the two.
    private void showOrderTo(ProcessId asker) {
        if (isAbove(asker)) {
            peers.sendElection(asker);
        } else if (leader.isSelf()) {
            peers.sendCoordinatorTo(asker);
        }
    }

    private boolean isAbove(ProcessId member) {
        return members.order().isAbove(member, self);
    }

    private boolean isElectionUnderWay() {
        return isElecting() || gcd.isAboutToElect();
    }

    /// In some dialects, COORDINATOR does not name its sender. Members that seemed to have ended are then noted as
    /// possible winners.
    private Optional<ProcessId> guessUnnamedLeader(Coordinator coordinator) {
        if (gcd.hasJoined() && !gcd.isJoining()) {
            ended.onUnnamedAnnouncement(id ->
                    coordinator.members().isEmpty() || coordinator.members().containsKey(id));
        }
        return signs.likelyLeader(coordinator.members(), isElecting(), ended);
    }

    /// Starts an election, but first joins again if the address of the leader is unknown. Otherwise, this member could
    /// not ask the leader, and might win in its place.
    private void electWithLeader() {
        if (config.lookUpLeader() && members.isUnknown(leader.id())) {
            gcd.join();
        } else {
            elect();
        }
    }

    // ---- messages and connections

    @Override
    public void onMessage(Address from, GroupMessage message) {
        if (from.equals(config.gcd())) {
            if (gcd.isJoining()) {
                gcd.onAnswer(message);
            }
        } else if (peers.hasRequestTo(from)) {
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
        peers.onRequest(message);
        if (message instanceof Election election) {
            onElection(from, election);
        } else if (message instanceof Coordinator coordinator) {
            onCoordinator(coordinator);
            callPossibleWinners();
        } else if (message instanceof Probe) {
            onProbe(from);
        } else if (message instanceof Hello) {
            context.send(from, Greeting.to(from));
        } else if (message instanceof Ok ok) {
            onOk(ok);
        }
    }

    private void onAnswer(Address from, GroupMessage message) {
        ProcessId peer = peers.onAnswer(from, message);
        if (ended.markAlive(peer)) {
            follow(peer);
        } else if (message instanceof Ok ok) {
            signs.onOk(peer);
            onOk(ok);
        } else if (message instanceof ProbeAnswer) {
            watch.onProbeAnswer(peer);
        } else if (inquiry.isRunning()) {
            inquiry.onNoAnswer(peer, false);
        }
    }

    private void callPossibleWinners() {
        leader.id().ifPresent(current -> ended.ruleOut(id -> !members.order().isAbove(id, current)));
        ended.possibleWinners().stream().filter(id -> !peers.isAsking(id)).forEach(peers::sendProbe);
    }

    private void onProbe(Address from) {
        if (leader.isSelf()) {
            context.send(from, new ProbeAnswer());
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (peer.equals(config.gcd()) && gcd.isJoining()) {
            gcd.onNoAnswer(GcdObservation.why(why, context.disconnectCause()));
        }
        peers.onDisconnect(peer, why).ifPresent(member -> {
            switch (why) {
                case REFUSED, TIMED_OUT, UNRESOLVED -> onUnreachable(member);
                case CLOSED, RESET, MALFORMED -> onHungUp(member, why == DisconnectReason.CLOSED);
            }
        });
    }

    /// Handles a member that has refused a connection. Outside an election, a refusal by a
    /// [possible winner][EndedMembers] is expected, and does not count as a failure.
    private void onUnreachable(ProcessId member) {
        boolean wasPossibleWinner = config.rememberRefusals() && ended.markEnded(member);
        if (!wasPossibleWinner || isElecting()) {
            onNoAnswer(member, false);
        }
    }

    private void onHungUp(ProcessId member, boolean isClosed) {
        if (ended.markAlive(member)) {
            follow(member);
        } else {
            onNoAnswer(member, isClosed);
        }
    }

    /// A request has ended without an answer.
    ///
    /// @param isClosed whether the peer closed the connection in good order: then it may still answer on another one
    private void onNoAnswer(ProcessId peer, boolean isClosed) {
        if (inquiry.isRunning()) {
            inquiry.onNoAnswer(peer, isClosed);
        } else if (timer.isFor(Timer.PROBE_TIMEOUT)) {
            watch.onNoAnswer(peer, isClosed);
        } else if (timer.isFor(Timer.ANSWER_TIMEOUT) && isClosed) {
            peers.retryElection(peer);
        } else if (timer.isFor(Timer.ANSWER_TIMEOUT)) {
            signs.onRefused(peer);
            if (signs.haveAllHigherRefused()) {
                lead();
            }
        }
    }

    // ---- timers

    @Override
    public void onTimer(Timer fired) {
        if (timer.isFor(fired)) {
            timer.fired();
        }
        switch (fired) {
            case NEXT_JOIN -> gcd.join();
            case GCD_TIMEOUT ->
                gcd.onNoAnswer("no answer within " + config.answerWithin().toMillis() + " ms");
            case ANSWER_TIMEOUT -> lead();
            case COORDINATOR_TIMEOUT -> repeatElection();
            case GRACE_PERIOD -> onGracePeriodOver();
            case NEXT_PROBE -> silentWinner().ifPresentOrElse(this::follow, this::probe);
            case PROBE_TIMEOUT -> watch.onNoProbeAnswer();
            case FAILURE -> feignFailure();
            case RECOVERY -> recover();
            case ORDER_TIMEOUT -> inquiry.onTimeout();
        }
    }

    private void onGracePeriodOver() {
        if (grace.isContested()) {
            electWithLeader();
        } else {
            watch.rest();
        }
    }

    // ---- probes

    /// The highest possible winner whose probe is still open. Its connection has not failed so far, so it is assumed to
    /// run.
    private Optional<ProcessId> silentWinner() {
        return ended.possibleWinners().stream().filter(peers::isAsking).max(members.order());
    }

    /// Probes the leader. If the leader was announced by its identity alone, this member first asks the GCD for its
    /// address.
    private void probe() {
        if (!members.isUnknown(leader.id())) {
            watch.probe();
        } else if (config.lookUpLeader()) {
            gcd.lookUp(this::probeOrElect);
        } else {
            gcd.join();
        }
    }

    private void probeOrElect() {
        if (members.isUnknown(leader.id())) {
            elect();
        } else {
            watch.probe();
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
        leader.forget();
        timer.cancel();
        watch.stopAsking();
        gcd.leave();
        context.emit(new FailureFeigned(length));
        context.emit(new Withdrew());
        context.setTimer(Timer.RECOVERY, length);
    }

    private void recover() {
        isFeigning = false;
        onStart();
    }

    private Duration drawn(String purpose, Range<Duration> range) {
        return context.random(purpose).between(range.low(), range.high());
    }

    private boolean isElecting() {
        return timer.isFor(Timer.ANSWER_TIMEOUT) || timer.isFor(Timer.COORDINATOR_TIMEOUT);
    }
}
