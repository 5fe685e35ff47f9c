package dsim.algorithms.bitcoin.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerFailed;
import dsim.algorithms.bitcoin.protocol.client.Failure;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes the peers that did not deliver the block: a few peers one by one, and many peers by cause. JSON always
/// lists each peer.
record FailedPeers(List<PeerFailed> all) {

    static final int LISTED_MAX = 8;

    private record Cause(Failure failure, String sentence) {}

    /// The most frequent cause comes first.
    private Multiset<Cause> causes() {
        Multiset<Cause> counts = all.stream()
                .map(failed -> new Cause(failed.failure(), failed.sentence()))
                .collect(ImmutableMultiset.toImmutableMultiset());
        return Multisets.copyHighestCountFirst(counts);
    }

    String inWords() {
        Multiset<Cause> causes = causes();
        Stream<String> clauses = all.size() <= LISTED_MAX
                ? all.stream()
                        .map(failed -> clause(failed.peer().toString(), new Cause(failed.failure(), failed.sentence())))
                : causes.elementSet().stream()
                        .map(cause -> clause(Numbers.counted(causes.count(cause), "peer"), cause));
        return clauses.collect(Collectors.joining("; "));
    }

    private static String clause(String who, Cause cause) {
        return who + " (" + cause.failure().word() + "): " + cause.sentence();
    }

    ImmutableList<Section> sections() {
        if (all.isEmpty()) {
            return ImmutableList.of();
        }
        return all.size() <= LISTED_MAX ? ImmutableList.of(byPeer()) : ImmutableList.of(byCause(), byPeerInJson());
    }

    private Table byPeer() {
        return Table.of("failed-peers", "Failed peers", all)
                .words("peer", "peer", PeerFailed::peer)
                .words("failure", "failure", failed -> failed.failure().word())
                .with(Column.below("sentence", "details"), PeerFailed::sentence)
                .build();
    }

    private Section byPeerInJson() {
        List<?> rows = all.stream()
                .map(failed -> ImmutableMap.of(
                        "peer",
                        failed.peer().toString(),
                        "failure",
                        failed.failure().word(),
                        "sentence",
                        failed.sentence()))
                .toList();
        return new Value.Fields(() -> ImmutableMap.of("failed-peers", rows)).asSection();
    }

    private Table byCause() {
        Multiset<Cause> causes = causes();
        return Table.of("failure-causes", "Failed peers", causes.elementSet())
                .words("failure", "failure", cause -> cause.failure().word())
                .numbers("peers", "peers", causes::count)
                .with(Column.below("sentence", "details"), Cause::sentence)
                .build();
    }
}
