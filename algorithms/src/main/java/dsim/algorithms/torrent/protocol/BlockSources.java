package dsim.algorithms.torrent.protocol;

import com.google.common.collect.ImmutableSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Finds the hosts that send wrong data. A piece with a wrong hash convicts its sender if there is one only; otherwise
/// all senders are suspects, and a host is convicted when it was one several times.
final class BlockSources {

    private static final int SUSPICIONS_MAX = 3;

    /// The hosts that have sent blocks of a piece that is not complete.
    private final Map<Integer, Set<String>> senders = new HashMap<>();

    private final Map<String, Integer> suspicions = new HashMap<>();

    void add(int piece, String host) {
        senders.computeIfAbsent(piece, _ -> new LinkedHashSet<>()).add(host);
    }

    /// A piece is complete.
    ///
    /// @return the hosts that are convicted
    ImmutableSet<String> finish(int piece, boolean isValid) {
        Set<String> hosts = senders.remove(piece);
        if (isValid || hosts == null) {
            return ImmutableSet.of();
        }
        hosts.forEach(host -> suspicions.merge(host, 1, Integer::sum));
        return hosts.stream()
                .filter(host -> hosts.size() == 1 || suspicions.getOrDefault(host, 0) >= SUSPICIONS_MAX)
                .collect(ImmutableSet.toImmutableSet());
    }
}
