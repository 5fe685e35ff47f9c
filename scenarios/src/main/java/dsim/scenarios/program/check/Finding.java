package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.document.Status;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Optional;
import java.util.function.Supplier;

/// The present result of a check, with its reason and its evidence.
///
/// @param cases how many statements of programs were examined. If a vacuous finding has none, `eventually` assumes that
///     nothing was left to judge, and does not fail
record Finding(Status status, long cases, String explanation, String advice, ImmutableList<TraceEvent> facts) {

    static Finding pass(long cases, String explanation) {
        return new Finding(Status.PASS, cases, explanation, "", ImmutableList.of());
    }

    static Finding vacuous(long cases, String explanation, String advice) {
        return new Finding(Status.VACUOUS, cases, explanation, advice, ImmutableList.of());
    }

    static Finding fail(long cases, String explanation, TraceEvent... facts) {
        return new Finding(Status.FAIL, cases, explanation, "", ImmutableList.copyOf(facts));
    }

    /// A condition whose result is the present finding on a shared aggregate, which receives the events itself.
    ///
    /// @param noun the name of one case
    static Condition condition(TraceSink aggregate, String noun, Supplier<Finding> finding) {
        return new Condition() {
            @Override
            public void on(TraceEvent event) {}

            @Override
            public ImmutableSet<TraceEvent.Kind> kinds() {
                return aggregate.kinds();
            }

            @Override
            public boolean holds() {
                return finding.get().status != Status.FAIL;
            }

            @Override
            public boolean isVacuous() {
                return finding.get().status == Status.VACUOUS;
            }

            @Override
            public Optional<Judged> judged() {
                return Optional.of(new Judged(finding.get().cases, noun));
            }

            @Override
            public String explanation() {
                return finding.get().explanation;
            }

            @Override
            public String advice() {
                return finding.get().advice;
            }

            @Override
            public ImmutableList<TraceEvent> facts() {
                return finding.get().facts;
            }

            @Override
            public Address node() {
                return facts().isEmpty()
                        ? TraceEvent.noNode()
                        : facts().getFirst().node();
            }
        };
    }
}
