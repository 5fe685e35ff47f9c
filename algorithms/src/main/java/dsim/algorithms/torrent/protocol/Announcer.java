package dsim.algorithms.torrent.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import java.time.Duration;

/// Tells trackers of a peer. It sets [SwarmPeer.Timer#ANNOUNCE], at which the peer announces itself without an event.
interface Announcer {

    /// The interval of announcements until a tracker answers.
    Duration AGAIN_AFTER = Duration.ofSeconds(10);

    void announce(Announce announce);

    /// Tells every tracker that may list the peer, and looks for no further tracker.
    default void announceToAll(Announce announce) {
        announce(announce);
    }

    /// The peers in an answer; none if it has none, or its sender was not asked.
    ImmutableList<Address> onAnswer(Address from, TrackerMessage answer);

    default void onDisconnect(Address from) {}

    /// Announces to the only tracker of a simulated swarm.
    record Single(Address tracker, Context<TorrentMessage, SwarmPeer.Timer> context) implements Announcer {
        @Override
        public void announce(Announce announce) {
            context.close(tracker); // it answers once on each connection
            context.send(tracker, announce);
            context.setTimer(SwarmPeer.Timer.ANNOUNCE, AGAIN_AFTER);
        }

        @Override
        public ImmutableList<Address> onAnswer(Address from, TrackerMessage answer) {
            if (answer instanceof TrackerMessage.Peers peers && from.equals(tracker)) {
                context.setTimer(SwarmPeer.Timer.ANNOUNCE, peers.interval());
                return peers.peers();
            }
            return ImmutableList.of();
        }
    }
}
