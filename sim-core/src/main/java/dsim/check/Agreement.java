package dsim.check;

import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;

/** See {@link Property#agreement}. */
final class Agreement extends SafetyCondition {

    private record Decision(String value, Evidence evidence) {}

    private final Map<String, Decision> firstByKey = new HashMap<>();

    Agreement() {
        super("decision");
    }

    @Override
    void judge(TraceEvent event) {
        if (event.subject() instanceof Property.Decided decided) {
            count();
            Evidence now = new Evidence(event, decided);
            Decision first = firstByKey.computeIfAbsent(decided.key(), key -> new Decision(decided.value(), now));
            if (!first.value.equals(decided.value())) {
                contradict(first.evidence, now, first.evidence + ", but " + now);
            }
        }
    }
}
