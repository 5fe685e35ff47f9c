package dsim.check;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// See [Property#oneLeaderPerTerm].
final class OneLeaderPerTerm extends SafetyCondition {

    private final ImmutableSet<Address> members;
    private final Set<Address> started = new HashSet<>();
    private final Map<String, Evidence> firstByTerm = new HashMap<>();

    OneLeaderPerTerm(ImmutableSet<Address> members) {
        super("term");
        this.members = members;
    }

    @Override
    void onChange(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.START && members.contains(event.node())) {
            started.add(event.node());
            if (started.size() > 1) {
                compared();
            }
        }
    }

    @Override
    void judge(Evidence now) {
        if (now.event() instanceof Property.Elected elected) {
            Evidence first = firstByTerm.putIfAbsent(elected.term(), now);
            if (first == null) {
                count();
            } else if (!first.node().equals(now.node())) {
                contradict(first, now, first + ", and " + now);
            }
        }
    }

    @Override
    String lack() {
        return "only one node could have led";
    }

    @Override
    public String advice() {
        return "Run at least two nodes until one leads, and make sure that it reports its term";
    }
}
