package dsim.algorithms.torrent.protocol;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The peers that trackers have listed, and when each may be called again. A public tracker is asked only twice an
/// hour, and many of its peers are gone, so a download has to work through the list by itself. All times are uptimes.
final class ListedPeers {

    private static final int PEERS_MAX = 2000;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(80);

    /// The next call to a peer, and the pause after it. The pause doubles with each call that brings no data.
    private record Call(Duration dueAt, Duration pause) {}

    /// The most recently listed peer is last.
    private final Map<Address, Call> calls = new LinkedHashMap<>();

    void addAll(List<Address> peers) {
        for (Address peer : peers) {
            Call known = calls.remove(peer);
            calls.put(peer, known == null ? new Call(Duration.ZERO, FIRST_PAUSE) : known);
            if (calls.size() > PEERS_MAX) {
                calls.remove(calls.keySet().iterator().next());
            }
        }
    }

    void onCalled(Address peer, Duration now) {
        calls.computeIfPresent(
                peer,
                (_, call) ->
                        new Call(now.plus(call.pause), Comparators.min(call.pause.multipliedBy(2), LONGEST_PAUSE)));
    }

    void onData(Address peer, Duration now) {
        calls.computeIfPresent(peer, (_, _) -> new Call(now, FIRST_PAUSE));
    }

    /// The peers that may be called now: first the untried peers, and then the peers that have waited longest.
    ImmutableList<Address> due(Duration now) {
        return calls.entrySet().stream()
                .filter(entry -> entry.getValue().dueAt.compareTo(now) <= 0)
                .sorted(Comparator.comparing(entry -> entry.getValue().dueAt))
                .map(Map.Entry::getKey)
                .collect(ImmutableList.toImmutableList());
    }
}
