package dsim.check;

import java.util.HashMap;
import java.util.Map;

/// See [Property#agreement].
final class Agreement extends SafetyCondition {

    private record Decision(String value, Evidence evidence) {}

    private final Map<String, Decision> firstByKey = new HashMap<>();

    Agreement() {
        super("decision");
    }

    @Override
    void judge(Evidence now) {
        if (now.event() instanceof Property.Decided decided) {
            count();
            Decision first = firstByKey.computeIfAbsent(decided.key(), _ -> new Decision(decided.value(), now));
            if (!first.value.equals(decided.value())) {
                contradict(
                        first.evidence,
                        now,
                        first.evidence + ", but " + now + Evidence.difference(first.value, decided.value()));
            } else if (!first.evidence.process().equals(now.process())) {
                compared();
            }
        }
    }

    @Override
    String lack() {
        return "no two nodes decided for the same key";
    }

    @Override
    public String advice() {
        return "Run until two nodes have decided, and make sure that both report it";
    }
}
