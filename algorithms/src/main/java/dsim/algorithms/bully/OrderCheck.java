package dsim.algorithms.bully;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithms.bully.BullyMessage.Coordinator;
import dsim.algorithms.bully.BullyMessage.Election;
import dsim.algorithms.bully.BullyMessage.Ok;
import dsim.algorithms.bully.BullyMessage.Probe;
import dsim.algorithms.bully.BullyMessage.ProbeAnswer;
import dsim.algorithms.bully.BullyMessage.StartElection;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.OppositeOrders;
import dsim.algorithms.election.protocol.ProcessId;
import java.util.HashMap;
import java.util.Map;

/// Notices a process with the opposite order, so that the others elect without it. Two nodes that each rank themselves
/// higher would answer each other's announcements for ever.
///
/// The check needs no message of its own, which earlier releases could not read: an ELECTION always goes up, and an OK
/// always goes down.
final class OrderCheck {

    /// How many announcements a lower node may send without an ELECTION. A correct node sends an ELECTION before each
    /// announcement, but the network may lose or duplicate messages. Only this count reveals a process of release
    /// 0.14.0 that ranks itself first.
    private static final int TOLERATED_AT_FIRST = 2;

    /// After an ELECTION has shown the right order, only a restart with other options can change that order.
    private static final int TOLERATED_AFTER_ELECTION = 12;

    private final ProcessId self;
    private final Electorate electorate;
    private final HostContext<BullyMessage, ?> context;
    private final Runnable elect;
    private final OppositeOrders opposite;
    private final Map<Address, Integer> tolerated = new HashMap<>();

    OrderCheck(ProcessId self, Electorate electorate, Context<BullyMessage, ?> context, Runnable elect) {
        this.elect = elect;
        this.self = self;
        this.electorate = electorate;
        this.context = HostContext.of(context);
        this.opposite = new OppositeOrders(
                electorate.order(),
                context,
                member -> context.send(member, isAbove(member) ? new Election() : new Ok()));
    }

    /// Whether to handle a message.
    boolean admits(Address from, BullyMessage message) {
        if (!context.adaptsToOtherProcesses() || electorate.at(from).isEmpty()) {
            return true;
        }
        switch (message) {
            case Election _ -> {
                tolerated.put(from, TOLERATED_AFTER_ELECTION);
                opposite.onEvidence(from, !isAbove(from));
            }
            case Ok _ -> onOk(from);
            case Coordinator announcement -> {
                return admitsAnnouncement(from, announcement.leader());
            }
            case Probe _ -> {
                return true; // a corrected process may begin with a probe
            }
            case ProbeAnswer _, StartElection _ -> {} // they say nothing about the order
        }
        return !opposite.contains(from);
    }

    private void onOk(Address from) {
        boolean isCorrected = opposite.contains(from) && isAbove(from);
        opposite.onEvidence(from, isAbove(from));
        if (isCorrected) {
            elect.run(); // its announcement was ignored
        }
    }

    private boolean admitsAnnouncement(Address from, ProcessId announced) {
        if (!announced.equals(electorate.idAt(from))) {
            return true; // other identities are another mistake
        } else if (isAbove(from)) {
            if (opposite.contains(from)) {
                context.send(from, new Election()); // a corrected process answers OK
            }
            return !opposite.contains(from);
        } else if (opposite.contains(from) || !toleratesAnnouncement(from)) {
            opposite.onEvidence(from, false);
            return false;
        }
        context.send(from, new Ok());
        return true;
    }

    private boolean toleratesAnnouncement(Address from) {
        int left = tolerated.getOrDefault(from, TOLERATED_AT_FIRST);
        tolerated.put(from, left - 1);
        return left > 0;
    }

    private boolean isAbove(Address member) {
        return electorate.order().isAbove(electorate.idAt(member), self);
    }
}
