package dsim.algorithms.bully;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithms.bully.Bully.Config.Bug;
import dsim.algorithms.bully.BullyMessage.Coordinator;
import dsim.algorithms.bully.BullyMessage.Election;
import dsim.algorithms.bully.BullyMessage.Ok;
import dsim.algorithms.bully.BullyMessage.Probe;
import dsim.algorithms.bully.BullyMessage.ProbeAnswer;
import dsim.algorithms.bully.BullyMessage.StartElection;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.KnownLeader;
import dsim.algorithms.election.protocol.LeaderProbes;
import dsim.algorithms.election.protocol.Member;
import dsim.algorithms.election.protocol.PendingTimer;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.protocol.Strangers;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Leader election by the Bully algorithm: the highest live node leads.
///
/// Source: H. Garcia-Molina, _Elections in a Distributed Computing System_, IEEE Trans. Computers C-31(1), 1982, in the
/// form of the textbooks (A. Tanenbaum, M. van Steen, _Distributed Systems_, section on election algorithms). A node
/// that detects the failure of the leader sends ELECTION to all higher nodes. Each of them answers OK and holds its own
/// election, once. A node that receives no OK sends COORDINATOR to all others. Unlike in the paper, the leader
/// distributes no new state before it leads, and nodes do not halt meanwhile.
///
/// Additions, because messages may be lost, duplicated or late:
///
/// - An election without an announcement is repeated.
/// - An announcement from a lower node triggers an election.
/// - An ELECTION that arrives within [Bully.Config#answerWithin] after an election belongs to that election: it is
///   answered, and triggers nothing.
/// - Between elections, [LeaderProbes] detect a failed leader, and a second one.
///
/// Assumptions: crash faults only; ids are known and distinct. Known limits: two nodes may lead while messages take
/// longer than [Bully.Config#answerWithin], and on the two sides of a partition. Without probes, a node that misses an
/// announcement may follow the wrong leader forever.
public final class BullyElection implements Actor<BullyMessage, BullyElection.Timer> {

    /// The timers of a node. At most one of them is set at a time.
    public enum Timer {
        ANSWER_TIMEOUT,
        /// A higher node has answered, but no COORDINATOR has arrived.
        COORDINATOR_TIMEOUT,
        /// The election is over, and its late messages have arrived.
        GRACE_PERIOD,
        NEXT_PROBE,
        PROBE_TIMEOUT
    }

    private final ProcessId self;
    private final Electorate electorate;
    private final Bully.Config config;
    private final HostContext<BullyMessage, Timer> context;
    private final ImmutableList<Member> above;

    /// Higher nodes whose connection ended during this election.
    private final Set<Address> disconnected = new LinkedHashSet<>();

    private final KnownLeader leader;
    private final Strangers strangers;
    private final OrderCheck orders;
    private final PendingTimer<Timer> timer;
    private final LeaderProbes<BullyMessage, Timer> probes;

    /// Creates a node of an electorate, which includes the node itself.
    BullyElection(ProcessId self, Electorate electorate, Bully.Config config, Context<BullyMessage, Timer> context) {
        this.self = self;
        this.electorate = electorate;
        this.config = config;
        this.context = HostContext.of(context);
        this.leader = new KnownLeader(self, context);
        this.strangers = new Strangers(electorate, context, this::announceIfLeader);
        this.orders = new OrderCheck(self, electorate, context, this::elect);
        this.timer = new PendingTimer<>(context);
        this.probes = new LeaderProbes<>(
                new LeaderProbes.Protocol<>(
                        new Probe(),
                        new ProbeAnswer(),
                        Timer.NEXT_PROBE,
                        Timer.PROBE_TIMEOUT,
                        config.probeEvery(),
                        config.answerWithin()),
                electorate,
                context,
                leader,
                timer,
                this::elect);
        this.above = electorate.above(self);
    }

    /// Creates the nodes of an electorate. Refuses addresses that are not part of it.
    static ActorFactory<BullyMessage, Timer> factory(Electorate electorate, Bully.Config config) {
        return context -> new BullyElection(electorate.idAt(context.self()), electorate, config, context);
    }

    @Override
    public void onStart() {
        boolean isFirstLife = context.restoredState().isEmpty() || config.bug() == Bug.OLD_LEADER;
        context.persist(self);
        context.emit(new Joined(self, electorate.order()));
        if (isFirstLife && config.initialLeader() == InitialLeader.HIGHEST) {
            Optional<ProcessId> assumed = electorate.initialLeaderOf(self);
            if (assumed.isPresent()) {
                leader.accept(assumed.get());
                probes.schedule();
            } else {
                elect();
            }
        } else if (config.options().elects(!isFirstLife || electorate.startsLate(self))) {
            elect();
        }
        if (!isElecting() && !timer.isFor(Timer.GRACE_PERIOD) && config.bug() != Bug.OLD_LEADER) {
            probes.lookForLeader();
        }
    }

    @Override
    public void onMessage(Address from, BullyMessage message) {
        if (!orders.admits(from, message) || !isAdmitted(from, message)) {
            return;
        }
        switch (message) {
            case Election _ -> onElection(from);
            case Ok _ -> onOk();
            case Coordinator(ProcessId leader) -> onCoordinator(leader);
            case Probe _ -> probes.onProbe(from);
            case ProbeAnswer _ -> probes.onAnswer(from);
            case StartElection _ -> onStartElection();
        }
    }

    private boolean isAdmitted(Address from, BullyMessage message) {
        return switch (message) {
            case Coordinator(ProcessId leader) -> strangers.admitsMembers(from, ImmutableList.of(leader));
            case Ok _, ProbeAnswer _ -> strangers.admitsAnswer(from);
            // The sender ranks the nodes differently. After an OK, each node would wait for the other to win.
            case Election _ when context.hasOtherProcesses() && isAmong(above, from) -> false;
            case Election _, Probe _ -> strangers.admitsSender(from);
            case StartElection _ -> true;
        };
    }

    private void announceIfLeader(Address to) {
        if (leader.isSelf()) {
            context.send(to, new Coordinator(self));
        }
    }

    private void onElection(Address from) {
        context.send(from, new Ok());
        if (!isElecting() && !timer.isFor(Timer.GRACE_PERIOD)) {
            elect();
        }
    }

    private void onOk() {
        if (timer.isFor(Timer.ANSWER_TIMEOUT)) {
            timer.set(Timer.COORDINATOR_TIMEOUT, config.leaderWithin());
        }
    }

    private void onCoordinator(ProcessId announced) {
        if (electorate.order().isAbove(announced, self)) {
            leader.accept(announced);
            timer.set(Timer.GRACE_PERIOD, config.answerWithin());
        } else if (!announced.equals(self) && !isElecting()) {
            elect();
        }
    }

    private void onStartElection() {
        if (!isElecting()) {
            leader.lose();
            elect();
        }
    }

    @Override
    public void onTimer(Timer fired) {
        timer.fired();
        switch (fired) {
            case ANSWER_TIMEOUT -> lead();
            case COORDINATOR_TIMEOUT -> repeatElection();
            case GRACE_PERIOD -> probes.schedule();
            case NEXT_PROBE -> probes.send();
            case PROBE_TIMEOUT -> probes.onTimeout();
        }
    }

    /// Treats a disconnected node as silent. If all higher nodes have disconnected during an election, this node leads
    /// at once.
    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (timer.isFor(Timer.ANSWER_TIMEOUT) && isAmong(above, peer)) {
            disconnected.add(peer);
            if (disconnected.size() == above.size()) {
                lead();
            }
        } else {
            probes.onDisconnect(peer);
        }
    }

    private void repeatElection() {
        if (config.bug() != Bug.NO_REPEAT) {
            context.emit(new ElectionRestarted());
            ask();
        }
    }

    private void elect() {
        leader.startElection();
        ask();
    }

    private void ask() {
        disconnected.clear();
        if (above.isEmpty()) {
            lead();
        } else {
            Election election = new Election();
            for (Member member : above) {
                context.send(member.address(), election);
            }
            timer.set(Timer.ANSWER_TIMEOUT, config.answerWithin());
        }
    }

    private void lead() {
        leader.accept(self);
        Coordinator announcement = new Coordinator(self);
        for (Member member : electorate.others(self)) {
            context.send(member.address(), announcement);
        }
        timer.set(Timer.GRACE_PERIOD, config.answerWithin());
    }

    private boolean isElecting() {
        return timer.isFor(Timer.ANSWER_TIMEOUT) || timer.isFor(Timer.COORDINATOR_TIMEOUT);
    }

    private static boolean isAmong(ImmutableList<Member> members, Address address) {
        return members.stream().anyMatch(member -> member.address().equals(address));
    }
}
