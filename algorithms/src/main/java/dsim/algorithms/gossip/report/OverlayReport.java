package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Doubles;
import dsim.algorithm.advice.PassiveObserver;
import dsim.algorithms.gossip.history.DeathWords;
import dsim.algorithms.gossip.history.Deaths;
import dsim.algorithms.gossip.history.Deliveries;
import dsim.algorithms.gossip.history.Failures;
import dsim.algorithms.gossip.history.Overlay;
import dsim.check.Measurement;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.WordList;
import java.util.ArrayList;
import java.util.List;

/// The statistics and pictures of a gossip run: the overlay, its degrees, and the coverage over time. The aggregates
/// receive the events.
public record OverlayReport(Overlay overlay, Deliveries deliveries, Failures failures, Deaths deaths)
        implements PassiveObserver {

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.addAll(OverlayPictures.of(overlay)).add(undetectedCrashes(), latecomers());
        ImmutableList<String> statistics =
                GossipAnswer.statistics(deliveries.hops(), deliveries.redundancy(), failures.detection());
        // A run in which no crash is detected is about the spreading of messages, so their cost belongs to its answer.
        sections.add(
                failures.detection().value().isEmpty()
                        ? new Answer(statistics, ImmutableList.of())
                        : new Paragraphs("", "Statistics", statistics));
        sections.add(Answer.of(GossipAnswer.duplicates(deliveries.count(), deliveries.stopped())));
        sections.add(GossipAnswer.ofOverlay(overlay, deliveries.count() > 0));
        Measurement coverage = deliveries.coverageOverTime();
        if (coverage.samples() > 0) {
            sections.add(coverage(coverage));
        }
        return sections.build();
    }

    /// Staggered joins always cost a few messages, so up to a tenth is a detail.
    private boolean doLatecomersMatter() {
        return deliveries.latecomers().stream().anyMatch(late -> 10 * late.missed() > deliveries.originated());
    }

    /// Names the peers that need not get the earlier messages.
    private Answer latecomers() {
        List<Deliveries.Latecomer> late = deliveries.latecomers();
        if (late.isEmpty()) {
            return Answer.of();
        }
        String names = WordList.of(late.stream().map(each -> each.peer().host()).toList(), 2);
        String excuse = late.size() == 1
                ? names + " joined late, so it need not get earlier messages."
                : Numbers.counted(late.size(), "peer") + " joined late, so they need not get earlier messages.";
        String extent = names + (late.size() == 1 ? " may miss " : " may miss up to ")
                + Numbers.grouped(late.getFirst().missed())
                + " of " + Numbers.counted(deliveries.originated(), "message") + ".";
        return Answer.in(List.of(
                doLatecomersMatter() ? Answer.of(excuse) : Emphasis.DETAIL.of(excuse), Emphasis.DETAIL.of(extent)));
    }

    private Answer undetectedCrashes() {
        List<String> watched = new ArrayList<>();
        List<String> alone = new ArrayList<>();
        failures.undetected().forEach(peer -> (overlay.isWatched(peer) ? watched : alone).add(peer.host()));
        int misses = failures.undetected().stream()
                .filter(overlay::isWatched)
                .mapToInt(deaths::fatalMisses)
                .max()
                .orElse(0);
        return Emphasis.PROBLEM.of(
                DeathWords.unwatched(alone),
                DeathWords.undetected(watched),
                misses == 0
                        ? ""
                        : "The run ended before a neighbour had missed " + DeathReports.replies(misses) + " in a row.");
    }

    private static Chart coverage(Measurement curve) {
        double[] seconds =
                curve.parts().keySet().stream().mapToDouble(Double::parseDouble).toArray();
        return Chart.titled(
                        "gossip.coverage-over-time",
                        "Coverage over time",
                        Axis.time(),
                        Axis.linear("share").holding(0, 1))
                .with(Series.line(
                        "gossip.coverage-over-time",
                        seconds,
                        Doubles.toArray(curve.parts().values())))
                .caption("The share of the peers that have a message, by the time since it began.")
                .build();
    }
}
