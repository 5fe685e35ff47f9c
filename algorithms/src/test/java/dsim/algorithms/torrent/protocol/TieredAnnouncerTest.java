package dsim.algorithms.torrent.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.protocol.TrackerMessage.Event;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The order of BEP 12.
class TieredAnnouncerTest {
    private static final ByteString ID = ByteString.of(new byte[20]);
    private static final Announce ANNOUNCE = new Announce(ID, ID, 1, 0, 0, 9, Event.NONE, 50);
    private static final TrackerMessage.Peers PEERS =
            new TrackerMessage.Peers(Duration.ofMinutes(1), ImmutableList.of(at("peer")));

    private final RecordingContext<TorrentMessage, SwarmPeer.Timer> context = new RecordingContext<>(at("me"));

    private static Address at(String host) {
        return Address.of(host, 80);
    }

    private Announcer started(String... tiers) {
        Announcer announcer = new TieredAnnouncer(
                Stream.of(tiers).map(TrackerTier::parse).collect(ImmutableList.toImmutableList()), context);
        announcer.announce(ANNOUNCE.with(Event.STARTED));
        return announcer;
    }

    private List<String> asked() {
        return context.take(Sent.class).stream()
                .map(sent -> (TrackerMessage.AnnounceAt) sent.message())
                .map(at -> at.url().address().host() + at.url().target() + " "
                        + at.announce().event())
                .toList();
    }

    @Test
    void goesOnAfterADisconnectARefusalAndSilence() {
        Announcer announcer = started("http://a/", "http://b/x", "http://b/y", "http://c/", "http://d/");

        announcer.onDisconnect(at("a"));
        announcer.onAnswer(at("b"), new AnnounceFailure("unknown"));
        announcer.announce(ANNOUNCE);
        assertEquals(PEERS.peers(), announcer.onAnswer(at("c"), PEERS));
        announcer.announce(ANNOUNCE.with(Event.STOPPED));

        assertEquals(List.of("a/ STARTED", "b/x STARTED", "b/y STARTED", "c/ STARTED", "c/ STOPPED"), asked());
    }

    @Test
    void prefersTheTrackerOfATierThatHasAnswered() {
        Announcer announcer = started("http://a/ http://b/");
        announcer.onDisconnect(context.take(Sent.class).getFirst().to());
        Address second = context.take(Sent.class).getFirst().to();
        announcer.onAnswer(second, PEERS);

        announcer.announce(ANNOUNCE);

        assertEquals(List.of(second.host() + "/ NONE"), asked());
    }

    @Test
    void saysGoodbyeToEveryTrackerThatMayListThePeer() {
        Announcer announcer = started("http://dead/", "http://silent/", "http://good/", "http://unasked/");
        announcer.onDisconnect(at("dead"));
        announcer.announce(ANNOUNCE);
        announcer.onAnswer(at("good"), PEERS);
        context.take();

        announcer.announceToAll(ANNOUNCE.with(Event.STOPPED));

        assertEquals(List.of("good/ STOPPED", "silent/ STOPPED"), asked());
    }

    @Test
    void followsFiveRedirections() {
        Announcer announcer = started("http://a/old");
        context.take();

        for (int i = 0; i < 9; i++) {
            announcer.onAnswer(at("a"), new TrackerMessage.Redirect("/new?pass=7&info_hash=%00&port=1"));
        }

        assertEquals(Collections.nCopies(5, "a/new?pass=7 STARTED"), asked());
    }
}
