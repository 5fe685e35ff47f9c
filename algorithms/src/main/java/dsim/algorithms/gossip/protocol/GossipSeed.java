package dsim.algorithms.gossip.protocol;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.gossip.protocol.GossipMessage.DeadNode;
import dsim.algorithms.gossip.protocol.GossipMessage.LinkReport;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerList;
import dsim.algorithms.gossip.protocol.GossipMessage.Register;

/// A seed of the gossip network: registers peers, returns lists of peers with their degrees, and removes dead peers.
///
/// Source: the course assignment on gossip networks, where peers find each other through seeds that are always up. Late
/// and duplicate messages, and those from earlier incarnations or unlisted peers, change nothing ([PeerRegistry]).
///
/// Known limits: seeds do not communicate, so a seed with which no neighbour of a dead peer has registered keeps
/// listing it. A seed restarts with an empty list. Registered peers are trusted: a false report removes a live peer.
public final class GossipSeed implements Actor<GossipMessage, GossipSeed.Timer> {

    public enum Timer {
        /// Report the list to the checks, if it has not changed since this timer was set.
        REPORT_LIST
    }

    /// Peers with longer host names are ignored: a page has room for some hundred entries of this length.
    private static final int HOST_LENGTH = 100;

    private final SeedConfig config;
    private final Context<GossipMessage, Timer> context;
    private final PeerRegistry registry = new PeerRegistry();
    private boolean isTimerSet;
    private boolean hasChanged;

    public GossipSeed(SeedConfig config, Context<GossipMessage, Timer> context) {
        this.config = config;
        this.context = context;
    }

    @Override
    public void onMessage(Address from, GossipMessage message) {
        if (message instanceof Register register) {
            onRegister(new PeerId(from, register.incarnation()));
        } else if (message instanceof LinkReport report) {
            onLinkReport(new PeerId(from, report.incarnation()), report.neighbours());
        } else if (message instanceof DeadNode report) {
            onDeadNode(from, report.peer());
        }
    }

    private void onRegister(PeerId peer) {
        if (!isShortAscii(peer.address().host())) {
            return;
        }
        if (registry.register(peer)) {
            context.emit(new GossipObservation.Registered(peer));
            onChange();
        }
        sendList(peer.address());
    }

    private static boolean isShortAscii(String host) {
        return host.length() <= HOST_LENGTH && CharMatcher.ascii().matchesAllOf(host);
    }

    private void sendList(Address newcomer) {
        ImmutableList<PeerEntry> list = config.listLimit().isPresent()
                ? registry.sampleFor(newcomer, config.listLimit().get(), context.random("list"))
                : registry.listFor(newcomer);
        ImmutableList<ImmutableList<PeerEntry>> pages = Pagination.of(list, PeerEntry::address);
        if (pages.isEmpty()) {
            context.send(newcomer, new PeerList(0, 1, list));
        }
        for (int page = 0; page < pages.size(); page++) {
            context.send(newcomer, new PeerList(page, pages.size(), pages.get(page)));
        }
    }

    private void onLinkReport(PeerId reporter, ImmutableList<PeerId> neighbours) {
        boolean isNew = false;
        for (PeerId neighbour : neighbours) {
            isNew |= registry.connect(reporter, neighbour);
        }
        if (isNew) {
            onChange();
        }
    }

    private void onDeadNode(Address reporter, PeerId dead) {
        boolean wasListed = registry.lists(dead);
        if (registry.remove(reporter, dead)) {
            if (wasListed) {
                context.emit(new GossipObservation.Removed(dead));
            }
            onChange();
        }
    }

    private void onChange() {
        hasChanged = true;
        if (!isTimerSet) {
            setTimer();
        }
    }

    private void setTimer() {
        isTimerSet = true;
        hasChanged = false;
        context.setTimer(Timer.REPORT_LIST, config.reportAfter());
    }

    @Override
    public void onTimer(Timer timer) {
        if (hasChanged) {
            setTimer();
        } else {
            isTimerSet = false;
            context.emit(new GossipObservation.ListReported(registry.listFor(context.self())));
        }
    }
}
