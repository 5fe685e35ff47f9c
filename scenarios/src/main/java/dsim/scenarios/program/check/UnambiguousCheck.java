package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.check.Condition;
import dsim.check.Doubt;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// A check of leaders that is vacuous if its verdict depends on which node an id means.
final class UnambiguousCheck implements DelegatingCondition {

    static final String ADVICE =
            "Add a 'watch' rule such as {line: 'My id is (\\S+)', id: $1}. If no line shows the id, let the rule match"
                    + " a node's first line, and compute the id, as in id: \"{n}\" or id: \"{n-1}\"";

    private final LeaderReadings readings;
    private final Condition byNumbers;
    private final Condition byClaims;
    private final Condition fromZero;
    private final Function<Leaders, Optional<String>> ambiguity;
    private final boolean isInvariant;
    private Optional<String> earlierDoubt = Optional.empty();

    /// For an invariant, the doubt that has hidden a violation, by the first id with which it was a violation.
    private final Map<FirstId.State, String> hiddenViolations = new EnumMap<>(FirstId.State.class);

    /// Applies a check to all readings.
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
        this.fromZero = check.apply(readings.firstId().fromZero());
        this.ambiguity = ambiguity;
        this.isInvariant = isInvariant;
    }

    /// The check in the likely reading, without any doubt.
    private Condition likely() {
        return readings.firstId().state() == FirstId.State.ZERO ? fromZero : assumed();
    }

    /// The check in the reading [LeaderReadings#assumed].
    Condition assumed() {
        return readings.assumed().equals(readings.byClaims()) ? byClaims : byNumbers;
    }

    /// The check if the ids begin at 0.
    Condition fromZero() {
        return fromZero;
    }

    /// The doubt about the first id, if it decides whether the check holds now.
    private Optional<String> differenceOfFirstIds() {
        return readings.firstId()
                .doubt()
                .filter(_ -> fromZero.holds() != assumed().holds())
                .map(Doubt::reason);
    }

    private Optional<String> difference() {
        return byNumbers.holds() == byClaims.holds() ? Optional.empty() : readings.doubtAboutNumbers();
    }

    private Optional<String> doubt() {
        FirstId.State firstId = readings.firstId().state();
        Optional<String> aboutFirstId = differenceOfFirstIds()
                .or(() -> Optional.ofNullable(hiddenViolations.get(firstId)).filter(_ -> likely().holds()));
        if (aboutFirstId.isPresent() || firstId == FirstId.State.ZERO) {
            return aboutFirstId;
        }
        Optional<String> aboutNumbers = difference().or(() -> likely().holds() ? earlierDoubt : Optional.empty());
        if (aboutNumbers.isPresent() && !readings.isRenumbered()) {
            return aboutNumbers;
        }
        if (likely().holds()) {
            return readings.hiddenLeader().or(() -> ambiguity.apply(readings.assumed()));
        }
        return isInvariant ? Optional.empty() : readings.unknownLeader();
    }

    @Override
    public void on(TraceEvent event) {
        byNumbers.on(event);
        byClaims.on(event);
        fromZero.on(event);
        if (isInvariant) {
            earlierDoubt = earlierDoubt.or(this::difference);
            differenceOfFirstIds()
                    .ifPresent(doubt -> hiddenViolations.putIfAbsent(
                            fromZero.holds() ? FirstId.State.AS_ASSUMED : FirstId.State.ZERO,
                            "two nodes seemed to lead at a time when " + doubt));
        }
    }

    @Override
    public void onEndOfRun(long endNanos) {
        byNumbers.onEndOfRun(endNanos);
        byClaims.onEndOfRun(endNanos);
        fromZero.onEndOfRun(endNanos);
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
        return doubt().isPresent() ? ADVICE : likely().advice();
    }

    @Override
    public Condition current() {
        return likely();
    }
}
