package dsim.scenarios.run.trail;

import static dsim.scenarios.run.trail.QuotedOperation.shown;

import com.google.common.collect.ImmutableList;
import dsim.check.Operation;
import java.util.List;
import java.util.Optional;

/// Says in one sentence why some operations are not linearizable, if they follow a well-known pattern.
final class Contradiction {

    private final List<QuotedOperation> quoted;

    /// The operation that has found a value which it should not have found.
    private final QuotedOperation finder;

    private final Optional<String> found;

    /// The operations that tried to store that value.
    private final List<QuotedOperation> sources;

    private Contradiction(List<QuotedOperation> quoted, QuotedOperation finder) {
        this.quoted = quoted;
        this.finder = finder;
        this.found = finder.begin().subject() instanceof Operation.CompareAndSet cas ? cas.expected() : finder.value();
        this.sources = quoted.stream()
                .filter(each ->
                        !each.isRead() && !each.equals(finder) && each.value().equals(found))
                .toList();
    }

    /// Explains operations that are in the order of their ends.
    static Optional<String> among(List<QuotedOperation> quoted) {
        return ImmutableList.copyOf(quoted).reversed().stream()
                .filter(each -> each.hasSucceeded()
                        && (each.isRead() || each.begin().subject() instanceof Operation.CompareAndSet))
                .findFirst()
                .flatMap(finder -> new Contradiction(quoted, finder).sentence());
    }

    private Optional<String> sentence() {
        if (found.isPresent() && sources.stream().allMatch(QuotedOperation::isRefused)) {
            return Optional.of(finder.node()
                    + verb()
                    + shown(found)
                    + (sources.isEmpty() ? ", which nobody had written." : ", although that write was refused."));
        }
        return quoted.stream()
                .filter(this::provesReplacement)
                .findFirst()
                .map(this::staleAfter)
                .or(this::doubleSwap);
    }

    private String verb() {
        return finder.isRead() ? " read " : "'s compare-and-set found ";
    }

    /// Whether an operation shows that another value had replaced the found one before the finder began.
    private boolean provesReplacement(QuotedOperation newer) {
        boolean wasReadBefore = found.isPresent()
                && sources.size() == 1
                && quoted.stream()
                        .anyMatch(each -> each.isRead() && each.value().equals(found) && each.precedes(newer));
        return newer.precedes(finder)
                && !newer.value().equals(found)
                && (wasReadBefore || sources.stream().allMatch(source -> source.isRefused() || source.precedes(newer)));
    }

    private String staleAfter(QuotedOperation newer) {
        String before = newer.isRead()
                ? " read " + shown(newer.value())
                : newer.value().map(value -> " wrote " + value).orElse(" removed the value");
        boolean isSameNode = finder.isRead() && finder.node().equals(newer.node());
        return newer.node() + before + ", and later" + (isSameNode ? "" : " " + finder.node()) + verb()
                + found.map(value -> "the older " + value).orElse("nothing") + ".";
    }

    private Optional<String> doubleSwap() {
        List<QuotedOperation> swaps = quoted.stream()
                .filter(each -> each.hasSucceeded()
                        && each.begin().subject() instanceof Operation.CompareAndSet cas
                        && cas.expected().equals(found)
                        && !cas.value().equals(found))
                .toList();
        int expectedSources = found.isPresent() ? 1 : 0;
        return swaps.size() == 2 && sources.size() == expectedSources
                ? Optional.of(swaps.get(0).node() + " and " + swaps.get(1).node() + " both found " + shown(found)
                        + " and replaced it, but only one compare-and-set can succeed.")
                : Optional.empty();
    }
}
