package dsim.algorithms.gossip.protocol.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Corrects;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.Dialect.Habit;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.ConfirmedDeath;
import dsim.algorithms.gossip.wire.LabMessage.DeadNode;
import dsim.algorithms.gossip.wire.LabMessage.DeathVote;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.LinkCounted;
import dsim.algorithms.gossip.wire.LabMessage.NewLink;
import dsim.algorithms.gossip.wire.LabMessage.NewPeer;
import dsim.algorithms.gossip.wire.LabMessage.PeerList;
import dsim.algorithms.gossip.wire.LabMessage.PeerVote;
import dsim.algorithms.gossip.wire.LabMessage.ProposedDeath;
import dsim.algorithms.gossip.wire.LabMessage.ProposedPeer;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import dsim.algorithms.gossip.wire.LabMessage.SeedHello;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// A seed of the assignment: lists the peers that register, and removes those that are reported dead.
///
/// Source: the assignment on gossip networks as published programs solve it. It answers each program in its [Dialect].
///
/// Most seeds do not know each other. Seeds of [Dialect#FRAMED_JSON] vote on new and dead peers: each connects to the
/// seeds with higher ports. This one agrees to every proposal. It proposes the peers that register with it, and lists
/// and answers them when more than half of all seeds agree. It removes a peer that is reported dead, and confirms the
/// death to the others when more than half agree. Published peers have no timeout, so the seed closes their connections
/// if the votes do not arrive.
public final class LabSeed implements Actor<LabMessage, LabSeed.Timer> {

    public record Config(
            @Param(value = "dialect to assume if a request fits several dialects", byDefault = "handout")
            Dialect dialect,

            @Param(value = "all seeds that vote on peers, one IP:PORT per line", absent = "none", file = true)
            Optional<ImmutableList<Address>> seeds,

            @Param(
                    value = "in any dialect, lowers the degree of a peer that reports a death with its own port",
                    byDefault = "false")
            boolean lowersDegrees,

            @Param(value = "closes a connection on which a peer would wait for ever", byDefault = "true")
            @SetByDsim
            @Corrects(revision = 4)
            boolean hangUp) {}

    public enum Timer {
        GREET,
        /// Too few seeds have voted on the peers that wait.
        VOTES_OVERDUE
    }

    /// A peer that is not listed yet.
    ///
    /// @param votes the other seeds that agree
    private record Newcomer(Address connection, Form form, Address peer, Set<Address> votes) {}

    private static final Duration GREET_AGAIN = Duration.ofSeconds(5);
    private static final Duration VOTES_WITHIN = Duration.ofSeconds(30);
    private static final Form VOTING = new Form(Dialect.FRAMED_JSON, "");

    private final ImmutableList<Address> seeds;
    private final Context<LabMessage, Timer> context;
    private final Irregularities irregularities;
    private final boolean hangsUp;

    /// The degrees of the listed peers, as far as they report links.
    private final Map<Address, Integer> degrees = new LinkedHashMap<>();

    /// The other seeds that are connected to this one.
    private final Set<Address> voters = new LinkedHashSet<>();

    /// The peers that wait for the votes of the other seeds, by request.
    private final Map<String, Newcomer> newcomers = new LinkedHashMap<>();

    /// The votes that are missing to confirm a death, by request.
    private final Map<String, Integer> missingVotes = new HashMap<>();

    public LabSeed(GroupContext<Config> group, Context<LabMessage, Timer> context) {
        this.seeds = group.config().seeds().orElse(ImmutableList.of());
        this.hangsUp = group.config().hangUp();
        this.context = context;
        this.irregularities = new Irregularities(context);
    }

    @Override
    public void onStart() {
        greet();
    }

    private void greet() {
        for (Address seed : seeds) {
            if (seed.port() > context.self().port() && !voters.contains(seed)) {
                context.send(seed, new SeedHello(VOTING, context.self()));
                addVoter(seed);
            }
        }
    }

    private void addVoter(Address seed) {
        if (voters.add(seed)) {
            newcomers.forEach((request, newcomer) -> propose(seed, request, newcomer.peer()));
        }
    }

    private void propose(Address seed, String request, Address peer) {
        context.send(seed, new ProposedPeer(VOTING, request, peer, context.self()));
    }

    @Override
    public void onMessage(Address from, LabMessage message) {
        irregularities.check(from, message);
        if (message instanceof Register register) {
            onRegister(from, register.form(), register.reachablePeer(from));
        } else if (message instanceof DeadNode report) {
            onDeadNode(report);
        } else if (message instanceof NewLink report) {
            onNewLink(from, report);
        } else if (message instanceof ProposedPeer proposal) {
            list(proposal.peer());
            context.send(from, new PeerVote(proposal.form(), proposal.request(), context.self()));
        } else if (message instanceof ProposedDeath proposal) {
            remove(proposal.peer());
            context.send(from, new DeathVote(proposal.form(), proposal.request(), proposal.peer(), context.self()));
        } else if (message instanceof ConfirmedDeath death) {
            remove(death.peer());
        } else if (message instanceof DeathVote vote) {
            onDeathVote(vote);
        } else if (message instanceof PeerVote vote) {
            onPeerVote(vote);
        } else if (message instanceof SeedHello) {
            addVoter(from);
        } else if (message instanceof LabMessage.Notice && hangsUp) {
            context.close(from);
        }
    }

    private void onRegister(Address from, Form form, Address peer) {
        if (!degrees.containsKey(peer)) {
            String request = "reg_" + peer.host() + "_" + peer.port() + "_"
                    + context.uptime().toMillis();
            voters.forEach(seed -> propose(seed, request, peer));
            if (seeds.size() > 1) {
                newcomers.put(request, new Newcomer(from, form, peer, new HashSet<>()));
                if (hangsUp) {
                    context.setTimer(Timer.VOTES_OVERDUE, VOTES_WITHIN);
                }
                return;
            }
        }
        accept(from, form, peer);
    }

    private void onPeerVote(PeerVote vote) {
        Newcomer newcomer = newcomers.get(vote.request());
        if (newcomer != null
                && newcomer.votes().add(vote.sender())
                && newcomer.votes().size() >= seeds.size() / 2) {
            stopWaitingFor(newcomer::equals);
            accept(newcomer.connection(), newcomer.form(), newcomer.peer());
        }
    }

    private void stopWaitingFor(Predicate<Newcomer> isSettled) {
        if (newcomers.values().removeIf(isSettled) && newcomers.isEmpty() && hangsUp) {
            context.cancelTimer(Timer.VOTES_OVERDUE);
        }
    }

    /// Lists a peer and answers it.
    private void accept(Address from, Form form, Address peer) {
        list(peer);
        Dialect dialect = form.dialect();
        ImmutableList.Builder<PeerEntry> list = ImmutableList.builder();
        degrees.forEach((listed, degree) -> {
            if (!listed.equals(peer)) {
                list.add(new PeerEntry(listed, degree));
            }
        });
        if (dialect.has(Habit.LISTS_ASKER)) {
            list.add(new PeerEntry(peer, degrees.getOrDefault(peer, 0)));
        }
        context.send(from, new PeerList(form.reply(), list.build(), true));
        context.emit(new LabObservation.ListSent(peer, degrees.size() - 1));
        if (!dialect.has(Habit.SENDS_LENGTHS)) {
            context.close(from);
        }
        if (dialect.texts().has(NewPeer.class)) {
            for (Address listed : degrees.keySet()) {
                context.send(listed, new NewPeer(form.reply(), peer, context.self()));
                context.close(listed);
            }
        }
    }

    private void list(Address peer) {
        if (degrees.putIfAbsent(peer, 0) == null) {
            context.emit(new Registered(new PeerId(peer, 0)));
        }
    }

    private void onDeadNode(DeadNode report) {
        Address dead = report.peer();
        if (remove(dead) && !voters.isEmpty()) {
            String request = "rem_" + dead.host() + "_" + dead.port() + "_"
                    + context.uptime().toMillis();
            missingVotes.put(request, seeds.size() / 2);
            voters.forEach(seed -> context.send(seed, new ProposedDeath(VOTING, request, dead, context.self())));
        }
        degrees.computeIfPresent(report.sender(), (_, degree) -> Math.max(0, degree - 1));
    }

    private void onDeathVote(DeathVote vote) {
        Integer missing = missingVotes.computeIfPresent(vote.request(), (_, votes) -> votes - 1);
        if (missing != null && missing <= 0) {
            missingVotes.remove(vote.request());
            voters.forEach(seed -> context.send(seed, new ConfirmedDeath(VOTING, vote.peer())));
        }
    }

    /// Removes a peer; false if it was not listed.
    private boolean remove(Address peer) {
        boolean wasListed = degrees.remove(peer) != null;
        if (wasListed) {
            context.emit(new Removed(new PeerId(peer, 0)));
        }
        return wasListed;
    }

    private void onNewLink(Address from, NewLink report) {
        Integer degree = degrees.computeIfPresent(report.reachablePeer(from), (_, links) -> links + 1);
        context.send(from, new LinkCounted(report.form().reply(), degree == null ? 0 : degree));
        context.close(from);
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case GREET -> greet();
            case VOTES_OVERDUE -> {
                newcomers.values().forEach(newcomer -> context.close(newcomer.connection()));
                newcomers.clear();
            }
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason reason) {
        context.close(peer);
        stopWaitingFor(newcomer -> newcomer.connection().equals(peer));
        if (voters.remove(peer)) {
            context.setTimer(Timer.GREET, GREET_AGAIN);
        }
    }
}
