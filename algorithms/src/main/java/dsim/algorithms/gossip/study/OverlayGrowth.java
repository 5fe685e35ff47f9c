package dsim.algorithms.gossip.study;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableIntArray;
import dsim.actor.Address;
import dsim.algorithm.Trials;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.KnownPeers;
import dsim.document.Numbers;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.util.Optional;
import java.util.stream.IntStream;

/** Lets n peers join one after the other, and returns their degrees. */
record OverlayGrowth(Attachment rule, int n) {

    private static final String SCENARIO = """
            stop: {when: quiescent, max-events: 1000000000}
            network: {latency: 1ms}
            nodes:
              seed: {run: gossip-seed, count: 3}
              peer: {run: gossip-peer, start: {every: 100ms}, params: {messages: 0, liveness-every: never}}
            """;

    /** Simulates seeds and peers. With a limit, seeds list a random sample of the peers. */
    ImmutableIntArray byProtocol(Seed seed, Optional<Integer> listLimit, Trials trials) {
        String params = "nodes.peer.params.";
        ImmutableList.Builder<String> values = ImmutableList.<String>builder()
                .add(
                        "seed=" + seed,
                        "nodes.peer.count=" + n,
                        params + "attach=" + new AttachmentTheory(rule).word(),
                        params + "links=" + rule.links(),
                        params + "attractiveness=" + Numbers.exact(rule.attractiveness()),
                        params + "most-links=" + rule.mostLinks());
        listLimit.ifPresent(limit -> values.add("nodes.seed.params.list-limit=" + limit));
        ImmutableIntArray.Builder degrees = ImmutableIntArray.builder(n);
        trials.measure("overlay.degrees", SCENARIO, values.build().toArray(String[]::new))
                .parts()
                .forEach((degree, peers) -> {
                    for (int i = 0; i < peers; i++) {
                        degrees.add(Integer.parseInt(degree));
                    }
                });
        return degrees.build();
    }

    /** Applies the rule alone: each newcomer knows all others and their degrees. */
    ImmutableIntArray byRule(Seed seed) {
        Rng rng = new Rng(StreamKey.of(seed, "overlay").with(n));
        return isQuadratic(rule.attach()) ? byRanking(rng) : new RandomGrowth(rule, n, rng).degrees();
    }

    /** Whether the number of links, and so the time of the rule alone, grows with the square of the number of peers. */
    static boolean isQuadratic(Attachment.Rule rule) {
        return rule == Attachment.Rule.TOP_HALF
                || rule == Attachment.Rule.TOP_HALF_EXCLUSIVE
                || rule == Attachment.Rule.EVERYBODY;
    }

    private ImmutableIntArray byRanking(Rng rng) {
        KnownPeers known = new KnownPeers();
        known.put(Address.of("peer0", 1), 0);
        for (int newcomer = 1; newcomer < n; newcomer++) {
            int[] chosen = rule.choose(known, rule.wanted(newcomer), rng);
            for (int position : chosen) {
                known.addLink(position);
            }
            known.put(Address.of("peer" + newcomer, 1), chosen.length);
        }
        return ImmutableIntArray.copyOf(IntStream.range(0, n).map(known::degree));
    }
}
