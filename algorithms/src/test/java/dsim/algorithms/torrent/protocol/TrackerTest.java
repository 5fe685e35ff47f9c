package dsim.algorithms.torrent.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.GroupContext;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.protocol.TrackerMessage.Event;
import dsim.algorithms.torrent.protocol.TrackerMessage.Scrape;
import dsim.algorithms.torrent.protocol.TrackerMessage.ScrapeResult;
import dsim.algorithms.torrent.protocol.TrackerMessage.SwarmSize;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a tracker counts. The names of the numbers are those of BEP 48. */
class TrackerTest {

    private static final ByteString HASH = ByteString.of(new byte[20]);
    private static final Address CALLER = Address.of("caller", 4000);

    private final RecordingContext<TorrentMessage, Tracker.Timer> context =
            new RecordingContext<>(Address.of("tracker", 6969));
    private final Tracker tracker = new Tracker(
            new GroupContext<>(
                    "tracker",
                    new TrackerConfig(Duration.ofSeconds(10), Duration.ofMinutes(15)),
                    ImmutableMap.of(),
                    ImmutableMap.of()),
            context);

    private void announce(int port, long left, Event event) {
        tracker.onMessage(CALLER, new Announce(HASH, HASH, port, 0, 0, left, event, 50));
    }

    @Test
    void countsPeersByWhatTheyNeed() {
        announce(1, 0, Event.STARTED);
        announce(2, 7, Event.STARTED);
        announce(3, 7, Event.STARTED);
        announce(4, 7, Event.STARTED);
        announce(2, 0, Event.COMPLETED);
        announce(1, 0, Event.STOPPED);
        announce(4, 7, Event.STOPPED);
        context.take();

        tracker.onMessage(CALLER, new Scrape(ImmutableList.of(HASH, HASH, ByteString.ofHex("00"))));

        assertEquals(
                List.of(new ScrapeResult(ImmutableList.of(new SwarmSize(HASH, 1, 1, 1)))),
                context.take(Sent.class).stream().map(Sent::message).toList());
    }

    @Test
    void listsASeedThatAnnouncesEveryFiveMinutes() {
        announce(1, 0, Event.STARTED);
        context.passTime(Duration.ofSeconds(301));
        context.take();

        announce(2, 7, Event.STARTED);

        assertEquals(
                List.of(Address.of("caller", 1)),
                ((TrackerMessage.Peers) context.take(Sent.class).get(0).message()).peers());
    }

    @Test
    void answersAWrongRequestWithItsReason() {
        tracker.onMessage(CALLER, new TrackerMessage.BadRequest("why"));

        assertEquals(new AnnounceFailure("why"), context.take(Sent.class).get(0).message());
    }
}
