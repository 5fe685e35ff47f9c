package dsim.algorithms.uppercase;

import com.google.common.base.Ascii;
import dsim.algorithm.local.NodeResult;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;
import dsim.trace.TraceEvent;
import java.util.List;

/// The outcome of a client's one request, for `live run --only`.
final class ClientResult implements NodeResult {

    private static final int TEXT_MAX = 80;

    private List<String> outcome = List.of();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Answered answered) {
            outcome = List.of("got the answer '" + Ascii.truncate(answered.text(), TEXT_MAX, "...") + "'");
        } else if (event.subject() instanceof Failed) {
            outcome = List.of("got no answer");
        }
    }

    @Override
    public List<String> clauses() {
        return outcome;
    }
}
