package dsim.algorithms.torrent.protocol;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Context;
import dsim.algorithm.GroupContext;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.protocol.TrackerMessage.Event;
import dsim.algorithms.torrent.protocol.TrackerMessage.Peers;
import dsim.algorithms.torrent.protocol.TrackerMessage.Scrape;
import dsim.algorithms.torrent.protocol.TrackerMessage.ScrapeResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// A tracker: lists the peers of each torrent, and gives each of them random others.
///
/// Source: BEP 3. A peer is removed when it announces that it stops, or has been silent for too long. Seeds get no
/// other seeds.
public final class Tracker implements Actor<TorrentMessage, Tracker.Timer> {

    /// A tracker has no timers.
    public enum Timer {}

    private static final int TORRENTS_MAX = 10_000;
    private static final int ANSWER_MAX = 200;
    private static final int MISSES = 3;

    private final Context<TorrentMessage, Timer> context;
    private final Duration interval;
    private final Duration keepFor;
    private final Map<ByteString, TrackedPeers> torrents = new LinkedHashMap<>();

    /// A tracker that knows no torrent.
    public Tracker(GroupContext<TrackerConfig> group, Context<TorrentMessage, Timer> context) {
        this.context = context;
        this.interval = group.config().announceEvery();
        this.keepFor =
                Comparators.max(interval.multipliedBy(MISSES), group.config().keepFor());
    }

    @Override
    public void onMessage(Address from, TorrentMessage message) {
        TorrentMessage request = message instanceof TrackerMessage.AnnounceAt at ? at.announce() : message;
        if (request instanceof Announce announce) {
            context.send(from, answer(Address.of(from.host(), announce.port()), announce));
        } else if (request instanceof Scrape scrape) {
            context.send(from, sizes(scrape));
        } else if (request instanceof TrackerMessage.BadRequest bad) {
            context.send(from, new AnnounceFailure(bad.reason()));
        }
        context.close(from);
    }

    private TorrentMessage answer(Address peer, Announce announce) {
        TrackedPeers peers = torrents.get(announce.infoHash());
        if (peers == null) {
            if (torrents.size() >= TORRENTS_MAX) {
                return new AnnounceFailure("too many torrents");
            }
            peers = new TrackedPeers(context.random("peers"));
            torrents.put(announce.infoHash(), peers);
        }
        Duration now = context.uptime();
        boolean isSeed = announce.left() == 0;
        if (announce.event() == Event.COMPLETED) {
            peers.countDownload();
        }
        if (announce.event() == Event.STOPPED) {
            peers.remove(peer);
            return new Peers(interval, ImmutableList.of());
        } else if (!peers.put(peer, isSeed, now.plus(keepFor))) {
            return new AnnounceFailure("too many peers");
        }
        return new Peers(interval, peers.sample(Math.min(announce.wanted(), ANSWER_MAX), peer, isSeed, now));
    }

    private ScrapeResult sizes(Scrape scrape) {
        return new ScrapeResult(scrape.infoHashes().stream()
                .distinct()
                .filter(torrents::containsKey)
                .map(infoHash -> Objects.requireNonNull(torrents.get(infoHash)).size(infoHash))
                .collect(ImmutableList.toImmutableList()));
    }
}
