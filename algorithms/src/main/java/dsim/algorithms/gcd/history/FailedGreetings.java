package dsim.algorithms.gcd.history;

import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberUnreachable;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.TraceEvent;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code greetings.failed}: the members that did not answer a client of lab 1 in time, by reason. */
public final class FailedGreetings implements Metric {

    private final SortedMap<String, Long> reasons = new TreeMap<>();
    private long greetings;

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof MemberAnswered) {
            greetings++;
        } else if (event.subject() instanceof MemberUnreachable member) {
            greetings++;
            reasons.merge(member.why(), 1L, Long::sum);
        }
    }

    @Override
    public Measurement measurement() {
        return Measurement.counts(greetings, reasons);
    }
}
