package dsim.algorithms.changroberts;

import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.changroberts.ChangRobertsMessage.Coordinator;
import dsim.algorithms.changroberts.ChangRobertsMessage.Election;
import dsim.algorithms.changroberts.ChangRobertsMessage.StartElection;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.KnownLeader;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.protocol.Strangers;
import java.util.Optional;

/// Leader election on a one-way ring: each node sends its own id round and forwards only higher ids, so that only the
/// highest returns to its owner.
///
/// Source: E. Chang, R. Roberts, _An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of
/// Processes_, Comm. ACM 22(5), 1979. As there, the winner's announcement makes another lap.
///
/// Assumptions: a node knows its successor only; no message is lost and no node crashes. Known limits: otherwise an
/// election never ends. The textbook ring tolerates faults.
public final class ChangRobertsElection implements Actor<ChangRobertsMessage, Void> {

    private final ProcessId self;
    private final Electorate electorate;
    private final ChangRoberts.Config config;
    private final Context<ChangRobertsMessage, Void> context;
    private final Address next;

    /// Whether this node has sent or forwarded a candidate since the last announcement.
    private boolean participates;

    private final KnownLeader leader;
    private final Strangers strangers;

    /// The electorate lists all nodes in the order of the ring, including this node.
    ChangRobertsElection(
            ProcessId self,
            Electorate electorate,
            ChangRoberts.Config config,
            Context<ChangRobertsMessage, Void> context) {
        this.self = self;
        this.electorate = electorate;
        this.config = config;
        this.context = context;
        this.leader = new KnownLeader(self, context);
        this.strangers = new Strangers(electorate, context, _ -> {});
        this.next = electorate.successors(self).getFirst().address();
    }

    /// Creates the nodes of a ring. Refuses addresses that are not part of it.
    static ActorFactory<ChangRobertsMessage, Void> factory(Electorate electorate, ChangRoberts.Config config) {
        return context -> new ChangRobertsElection(electorate.idAt(context.self()), electorate, config, context);
    }

    @Override
    public void onStart() {
        context.emit(new Joined(self, electorate.order()));
        if (config.initialLeader() == InitialLeader.HIGHEST) {
            Optional<ProcessId> assumed = electorate.initialLeaderOf(self);
            if (assumed.isPresent()) {
                leader.accept(assumed.get());
            } else if (electorate.startsLast(self)) {
                elect(); // an earlier election would be lost at a gap in the ring
            }
        } else if (config.options().elects(electorate.startsLate(self))) {
            elect();
        }
    }

    @Override
    public void onMessage(Address from, ChangRobertsMessage message) {
        if (!isAdmitted(from, message)) {
            return;
        }
        switch (message) {
            case Election election -> onElection(election.candidate());
            case Coordinator announcement -> onCoordinator(announcement.leader());
            case StartElection _ -> onStartElection();
        }
    }

    private boolean isAdmitted(Address from, ChangRobertsMessage message) {
        if (message instanceof Election election) {
            return strangers.admitsForwarded(from, election.candidate());
        } else if (message instanceof Coordinator announcement) {
            return strangers.admitsForwarded(from, announcement.leader());
        }
        return true;
    }

    private void onElection(ProcessId candidate) {
        if (candidate.equals(self)) {
            leader.accept(self);
            context.send(next, new Coordinator(self));
        } else if (electorate.order().isAbove(candidate, self)) {
            if (leader.isSelf()) {
                leader.startElection(); // a higher node has joined
            }
            participates = true;
            context.send(next, new Election(candidate));
        } else if (!participates) {
            elect();
        }
    }

    private void onCoordinator(ProcessId announced) {
        participates = false;
        if (!announced.equals(self)) {
            leader.accept(announced);
            context.send(next, new Coordinator(announced));
        }
    }

    private void onStartElection() {
        if (!participates) {
            elect();
        }
    }

    private void elect() {
        participates = true;
        leader.startElection();
        context.send(next, new Election(self));
    }
}
