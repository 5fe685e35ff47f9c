package dsim.algorithms.torrent.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.Event;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/// Asks the trackers of a torrent one after the other until one answers, and follows redirections.
///
/// Source: BEP 12. Each tier is shuffled once; a tracker that answers moves to the front of its tier. Departure: that
/// the peer is complete or stops goes straight to the tracker that answered last, since the peer may not stay for a
/// search.
final class TieredAnnouncer implements Announcer {

    /// The next tracker is asked after this time. A later answer is still used.
    private static final Duration NEXT_AFTER = Duration.ofSeconds(4);

    private static final int REDIRECTIONS_MAX = 5;

    /// A request for the tracker `listed` in the torrent, which redirections have led to `url`.
    private record Attempt(TrackerUrl listed, TrackerUrl url, int redirections, Announce announce) {}

    private final Context<TorrentMessage, SwarmPeer.Timer> context;
    private final List<List<TrackerUrl>> tiers = new ArrayList<>();
    private final Queue<TrackerUrl> untried = new ArrayDeque<>();
    private final Map<Address, Attempt> open = new LinkedHashMap<>();

    /// The trackers that know this peer, each with the latest request that it has answered.
    private final Map<TrackerUrl, Attempt> started = new LinkedHashMap<>();

    private Optional<Attempt> answered = Optional.empty();

    TieredAnnouncer(ImmutableList<TrackerTier> trackers, Context<TorrentMessage, SwarmPeer.Timer> context) {
        this.context = context;
        trackers.forEach(
                tier -> tiers.add(new ArrayList<>(context.random("trackers").shuffled(tier.urls()))));
    }

    @Override
    public void announce(Announce announce) {
        if (announce.event() != Event.NONE && answered.isPresent()) {
            untried.clear();
            send(new Attempt(answered.get().listed(), answered.get().url(), 0, announce));
            return;
        }
        if (untried.isEmpty()) {
            tiers.forEach(untried::addAll);
        }
        askNext(announce);
    }

    @Override
    public void announceToAll(Announce announce) {
        Map<TrackerUrl, Attempt> asked = new LinkedHashMap<>(started);
        open.values().forEach(attempt -> asked.putIfAbsent(attempt.listed(), attempt));
        asked.values().forEach(attempt -> send(new Attempt(attempt.listed(), attempt.url(), 0, announce)));
    }

    private void askNext(Announce announce) {
        TrackerUrl next = untried.poll();
        if (next != null) {
            send(new Attempt(next, next, 0, announce));
        }
    }

    private void send(Attempt attempt) {
        Address tracker = attempt.url().address();
        Announce announce = attempt.announce();
        boolean isFirst = announce.event() == Event.NONE && !started.containsKey(attempt.listed());
        open.put(tracker, attempt);
        context.close(tracker); // it answers once on each connection
        context.send(
                tracker,
                new TrackerMessage.AnnounceAt(attempt.url(), isFirst ? announce.with(Event.STARTED) : announce));
        context.setTimer(SwarmPeer.Timer.ANNOUNCE, untried.isEmpty() ? AGAIN_AFTER : NEXT_AFTER);
    }

    @Override
    public ImmutableList<Address> onAnswer(Address from, TrackerMessage answer) {
        context.close(from);
        Attempt attempt = open.remove(from);
        if (attempt == null) {
            return ImmutableList.of();
        } else if (answer instanceof TrackerMessage.Peers peers) {
            prefer(attempt);
            context.setTimer(SwarmPeer.Timer.ANNOUNCE, peers.interval());
            return peers.peers();
        }
        Optional<TrackerUrl> moved =
                answer instanceof TrackerMessage.Redirect redirect && attempt.redirections() < REDIRECTIONS_MAX
                        ? attempt.url().redirected(redirect.location())
                        : Optional.empty();
        moved.ifPresentOrElse(
                url -> send(new Attempt(attempt.listed(), url, attempt.redirections() + 1, attempt.announce())),
                () -> askNext(attempt.announce()));
        return ImmutableList.of();
    }

    private void prefer(Attempt attempt) {
        answered = Optional.of(attempt);
        started.put(attempt.listed(), attempt);
        untried.clear();
        for (List<TrackerUrl> tier : tiers) {
            if (tier.remove(attempt.listed())) {
                tier.addFirst(attempt.listed());
            }
        }
    }

    @Override
    public void onDisconnect(Address from) {
        Attempt failed = open.remove(from);
        if (failed != null) {
            askNext(failed.announce());
        }
    }
}
