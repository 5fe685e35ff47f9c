package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// A condition that holds until two events of a [Property] contradict each other, and never again.
abstract class SafetyCondition implements Condition, StateSink {

    private final String noun;
    private long seen;
    private boolean hasCompared;
    private Optional<String> contradiction = Optional.empty();
    private ImmutableList<Address> nodes = ImmutableList.of();
    private ImmutableList<TraceEvent> facts = ImmutableList.of();

    /// Creates a condition.
    ///
    /// @param noun names what [#count] counts
    SafetyCondition(String noun) {
        this.noun = noun;
    }

    /// Why nothing was [compared][#compared], as a clause.
    abstract String lack();

    /// Receives the events of properties up to the first contradiction.
    abstract void judge(Evidence now);

    /// Receives the other changes of state.
    void onChange(TraceEvent event) {}

    /// Notes that two processes could have contradicted each other.
    final void compared() {
        hasCompared = true;
    }

    /// Whether the events so far are enough for a pass.
    boolean isConclusive() {
        return hasCompared;
    }

    final void count() {
        seen++;
    }

    final void contradict(Evidence earlier, Evidence later, String explanation, Evidence... further) {
        contradiction = Optional.of(explanation);
        nodes = ImmutableList.of(later.node(), earlier.node());
        facts = Lists.asList(earlier, later, further).stream()
                .map(Evidence::source)
                .collect(ImmutableList.toImmutableList());
    }

    @Override
    public final void on(TraceEvent event) {
        if (holds()) {
            Evidence.in(event).ifPresentOrElse(this::judge, () -> onChange(event));
        }
    }

    @Override
    public final boolean holds() {
        return contradiction.isEmpty();
    }

    @Override
    public final Optional<Judged> judged() {
        return Optional.of(new Judged(isConclusive() ? seen : 0, noun));
    }

    @Override
    public final String explanation() {
        if (contradiction.isPresent()) {
            return contradiction.get();
        }
        if (seen == 0) {
            return "no " + noun + " was seen";
        }
        return Numbers.counted(seen, noun) + (isConclusive() ? " without a conflict" : ", but " + lack());
    }

    @Override
    public final Address node() {
        return nodes.isEmpty() ? TraceEvent.noNode() : nodes.getFirst();
    }

    @Override
    public final ImmutableList<Address> involved() {
        return nodes;
    }

    @Override
    public final ImmutableList<TraceEvent> facts() {
        return facts;
    }
}
