package dsim.algorithms.gossip.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Range;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parts of what a published lab program claims about α for the rule top-half. */
enum AlphaClaim {
    FOUR_PEERS("4.8", Range.singleton(4), Range.singleton(4.8)),
    ABOVE_TWENTY("3", Range.closed(20, 30), Range.singleton(3.0)),
    LARGE("2 to 3", Range.greaterThan(30), Range.closed(2.0, 3.0));

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // ranges of numbers are immutable
    private final Range<Integer> sizes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Range<Double> claimed;

    AlphaClaim(String words, Range<Integer> sizes, Range<Double> claimed) {
        this.words = words;
        this.sizes = sizes;
        this.claimed = claimed;
    }

    /** What a rule gives by one of the two fits, for each part that was tested. */
    private record Result(AttachmentTheory rule, String fit, ImmutableMap<AlphaClaim, Double> alphas) {

        /** The sum of the differences from the claim. */
        double distance() {
            return alphas.entrySet().stream()
                    .mapToDouble(part -> part.getKey().distance(part.getValue()))
                    .sum();
        }

        String numbers() {
            return list(alphas.values().stream()
                    .map(alpha -> Numbers.grouped(alpha, 2))
                    .toList());
        }
    }

    private double distance(double alpha) {
        return StrictMath.max(0, StrictMath.max(claimed.lowerEndpoint() - alpha, alpha - claimed.upperEndpoint()));
    }

    /** The claim beside what top-half gives, and the rule and fit that come nearest. Empty if top-half was not measured. */
    static ImmutableList<String> verdict(AlphaReport report) {
        Optional<AttachmentTheory> topHalf = report.rules().stream()
                .filter(each -> each.rule().attach() == Attachment.Rule.TOP_HALF)
                .findFirst();
        Map<AlphaClaim, Integer> tested = new EnumMap<>(AlphaClaim.class);
        for (DegreeFit fit : topHalf.map(report::of).orElse(ImmutableList.of())) {
            Stream.of(values()).filter(part -> part.sizes.contains(fit.n())).forEach(part -> tested.put(part, fit.n()));
        }
        List<Result> results = new ArrayList<>();
        for (AttachmentTheory rule : report.rules()) {
            result(report, rule, "usual", tested, DegreeFit::usualAlpha).ifPresent(results::add);
            result(
                            report,
                            rule,
                            "discrete",
                            tested,
                            fit -> fit.study().map(study -> study.fit().alpha()))
                    .ifPresent(results::add);
        }
        Optional<Result> own = results.stream()
                .filter(each -> each.rule.equals(topHalf.orElse(null)) && each.fit.equals("usual"))
                .findFirst();
        if (own.isEmpty() || tested.isEmpty()) {
            return ImmutableList.of();
        }
        Result nearest = Collections.min(results, Comparator.comparingDouble(Result::distance));
        return ImmutableList.of(
                "A lab claims α\u00a0=\u00a0"
                        + list(tested.keySet().stream().map(part -> part.words).toList())
                        + " for top-half at N\u00a0=\u00a0"
                        + list(tested.values().stream().map(Numbers::grouped).toList()) + "; the usual fit gives "
                        + own.get().numbers() + ".",
                nearest.equals(own.get())
                        ? "No other rule or fit that was tried comes nearer."
                        : "Nearest is " + nearest.rule.title() + " with the " + nearest.fit + " fit: "
                                + nearest.numbers() + ".");
    }

    /** Empty unless the rule has a fit at each size. */
    private static Optional<Result> result(
            AlphaReport report,
            AttachmentTheory rule,
            String name,
            Map<AlphaClaim, Integer> tested,
            Function<DegreeFit, Optional<Double>> alpha) {
        Map<AlphaClaim, Double> alphas = new EnumMap<>(AlphaClaim.class);
        tested.forEach((part, n) -> report.of(rule).stream()
                .filter(fit -> fit.n() == n)
                .findFirst()
                .flatMap(alpha)
                .ifPresent(value -> alphas.put(part, value)));
        return Optional.of(new Result(rule, name, ImmutableMap.copyOf(alphas)))
                .filter(any -> alphas.size() == tested.size());
    }

    private static String list(List<String> items) {
        int last = items.size() - 1;
        return (last == 0 ? "" : String.join(", ", items.subList(0, last)) + " and ") + items.get(last);
    }
}
