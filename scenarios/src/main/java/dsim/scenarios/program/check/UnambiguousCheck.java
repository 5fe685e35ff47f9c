package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// A check of leaders that is vacuous if its verdict depends on which node an id means.
final class UnambiguousCheck implements DelegatingCondition {

    private final LeaderReadings readings;
    private final Condition byNumbers;
    private final Condition byClaims;
    private final Function<Leaders, Optional<String>> ambiguity;
    private final boolean isInvariant;
    private Optional<String> earlierDoubt = Optional.empty();

    /// Applies a check to both readings.
    ///
    /// @param ambiguity a further doubt, which matters only if the check holds
    /// @param isInvariant whether the check covers the whole run, so that it stays vacuous once the readings have
    ///     differed
    UnambiguousCheck(
            LeaderReadings readings,
            Function<Leaders, Condition> check,
            Function<Leaders, Optional<String>> ambiguity,
            boolean isInvariant) {
        this.readings = readings;
        this.byNumbers = check.apply(readings.byNumbers());
        this.byClaims = check.apply(readings.byClaims());
        this.ambiguity = ambiguity;
        this.isInvariant = isInvariant;
    }

    /// The check in the likely reading, without any doubt.
    Condition likely() {
        return readings.likely().equals(readings.byClaims()) ? byClaims : byNumbers;
    }

    private Optional<String> difference() {
        return byNumbers.holds() == byClaims.holds() ? Optional.empty() : readings.doubtAboutNumbers();
    }

    private Optional<String> doubt() {
        Optional<String> aboutNumbers = difference().or(() -> likely().holds() ? earlierDoubt : Optional.empty());
        if (aboutNumbers.isPresent() && !readings.isRenumbered()) {
            return aboutNumbers;
        }
        if (likely().holds()) {
            return readings.hiddenLeader().or(() -> ambiguity.apply(readings.likely()));
        }
        return isInvariant ? Optional.empty() : readings.unknownLeader();
    }

    @Override
    public void on(TraceEvent event) {
        byNumbers.on(event);
        byClaims.on(event);
        if (isInvariant) {
            earlierDoubt = earlierDoubt.or(this::difference);
        }
    }

    @Override
    public void onEndOfRun(long endNanos) {
        byNumbers.onEndOfRun(endNanos);
        byClaims.onEndOfRun(endNanos);
    }

    @Override
    public Optional<Duration> grace() {
        return byNumbers.grace();
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return byNumbers.kinds();
    }

    @Override
    public boolean holds() {
        return likely().holds() || doubt().isPresent();
    }

    @Override
    public boolean isVacuous() {
        return likely().isVacuous() || doubt().isPresent();
    }

    @Override
    public Optional<Judged> judged() {
        return doubt().isPresent()
                ? Optional.of(new Judged(1, "ambiguous id", ImmutableList.of(), Judged.Doubt.AMBIGUOUS_ID))
                : likely().judged();
    }

    @Override
    public String explanation() {
        return doubt().orElseGet(likely()::explanation);
    }

    @Override
    public String advice() {
        return doubt().isPresent()
                ? "Add a 'watch' rule such as {line: 'My id is (\\S+)', id: $1}. If no line shows the id, let the rule match"
                        + " a node's first line, and compute the id, as in id: \"{n}\" or id: \"{n-1}\""
                : likely().advice();
    }

    @Override
    public Condition current() {
        return likely();
    }
}
