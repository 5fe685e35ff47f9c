package dsim.check;

import java.util.HashMap;
import java.util.Map;

/// See [Property#unique].
final class Unique extends SafetyCondition {

    private final Map<String, Evidence> firstByValue = new HashMap<>();

    Unique() {
        super("value");
    }

    @Override
    void judge(Evidence now) {
        if (now.event() instanceof Property.Issued issued) {
            count();
            Evidence first = firstByValue.putIfAbsent(issued.value(), now);
            if (first != null) {
                contradict(first, now, first + ", and then " + now);
            } else if (firstByValue.size() > 1) {
                compared();
            }
        }
    }

    @Override
    String lack() {
        return "there was no second one";
    }

    @Override
    public String advice() {
        return "Run until two values have been issued, and make sure that the nodes report them";
    }
}
