package dsim.algorithms.gossip.study;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Range;
import dsim.document.Numbers;
import dsim.reports.stats.Scale;
import java.util.List;

/** The parts of what a published lab program claims about α for the rule top-half, by the usual fit. */
enum AlphaClaim {
    FOUR_PEERS("α\u00a0=\u00a04.8 at four peers", Range.singleton(4), Range.closed(4.75, 4.85), 4),
    ABOVE_TWENTY("α\u00a0=\u00a03 above twenty peers", Range.closed(20, 30), Range.closed(2.75, 3.25), 21),
    LARGE("α from 2 to 3 with more peers", Range.greaterThan(30), Range.closed(2.0, 3.0), 100);

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // ranges of numbers are immutable
    private final Range<Integer> sizes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Range<Double> accepted;

    private final int usualSize;

    AlphaClaim(String words, Range<Integer> sizes, Range<Double> accepted, int usualSize) {
        this.words = words;
        this.sizes = sizes;
        this.accepted = accepted;
        this.usualSize = usualSize;
    }

    /** Whether the fits of one rule reproduce this part, in a sentence. */
    String verdict(List<DegreeFit> ofRule) {
        ImmutableList<Double> alphas = ofRule.stream()
                .filter(fit -> sizes.contains(fit.n()))
                .map(fit -> fit.usualAlphas(Scale.CONTINUOUS))
                .filter(stats -> stats.count() > 0)
                .map(stats -> stats.mean())
                .collect(ImmutableList.toImmutableList());
        if (alphas.isEmpty()) {
            return words + " is not tested: add " + usualSize + " to --sizes.";
        }
        return words + (accepted.containsAll(alphas) ? " is reproduced: " : " is not reproduced: ") + "it is "
                + alphas.stream().map(alpha -> Numbers.grouped(alpha, 2)).collect(joining(", ")) + ".";
    }
}
