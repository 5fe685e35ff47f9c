package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.primitives.ImmutableIntArray;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.KnownPeers;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RandomGrowthTest {

    private static Rng rng(int seed) {
        return new Rng(StreamKey.of(Seed.of(seed), "overlay"));
    }

    /// The oracle is the rule as a peer applies it to its list.
    @ParameterizedTest
    @CsvSource({
        "UNIFORM, 1, 0",
        "UNIFORM, 5, 0",
        "CAPPED_RANDOM, 2, 0",
        "CAPPED_RANDOM, 5, 0",
        "PREFERENTIAL, 1, 0",
        "PREFERENTIAL, 2, -1",
        "PREFERENTIAL, 5, -4.3",
        "PREFERENTIAL, 3, 0.7"
    })
    void selectsWhatTheProtocolSelects(Attachment.Rule attach, int links, double attractiveness) {
        Attachment rule = new Attachment(attach, links, attractiveness, 6);
        for (int seed = 1; seed <= 5; seed++) {
            Rng rng = rng(seed);
            KnownPeers known = new KnownPeers();
            known.put(Address.of("p0", 1), 0);
            Joins joins = new Joins();
            joins.start("p0", 0);
            for (int newcomer = 1; newcomer < 300; newcomer++) {
                int[] chosen = rule.choose(known, rule.wanted(newcomer), rng);
                joins.start("p" + newcomer, newcomer);
                for (int position : chosen) {
                    joins.link("p" + newcomer, "p" + position);
                    known.put(known.address(position), known.degree(position) + 1);
                }
                known.put(Address.of("p" + newcomer, 1), chosen.length);
            }

            Choices choices = new Choices();
            assertEquals(
                    ImmutableIntArray.copyOf(IntStream.range(0, 300).map(known::degree)),
                    new RandomGrowth(rule, 300, rng(seed)).degrees(Optional.of(choices)),
                    "seed " + seed);
            assertEquals(new ChoiceFit(joins.choices().orElseThrow().pooled()).t(), new ChoiceFit(choices).t(), 1e-6);
        }
    }

    /// With two links, the share of peers with a degree of k or more is 6/(k(k + 1)). The discrete fit of that
    /// distribution from x_min = 10 up is 2.877.
    @Tag("proof")
    @Test
    void followsTheExactDistributionWithAMillionPeers() {
        OverlayGrowth growth = new OverlayGrowth(new Attachment(Attachment.Rule.PREFERENTIAL, 2, 0, 4), 1_000_000);

        Tally tally = Tally.of(growth.byRule(Seed.of(1), Optional.empty()).toArray());

        long reaching = tally.n();
        for (int i = 0; i < tally.distinct(); i++) {
            assertEquals(
                    6 / (tally.value(i) * (tally.value(i) + 1)), reaching / 1e6, 0.001, "degree " + tally.value(i));
            reaching -= tally.count(i);
        }
        assertEquals(2.877, PowerLawFit.from(Scale.DISCRETE, tally, 10).alpha(), 0.02);
    }
}
