package dsim.algorithms.uppercase;

import dsim.algorithm.local.NodeResult;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.List;

/// The number of requests that a server has answered, for `live run --only`.
final class ServerResult implements NodeResult {

    private long answers;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof Text) {
            answers++;
        }
    }

    @Override
    public List<String> clauses() {
        return answers == 0 ? List.of() : List.of("has answered " + Numbers.counted(answers, "request"));
    }
}
