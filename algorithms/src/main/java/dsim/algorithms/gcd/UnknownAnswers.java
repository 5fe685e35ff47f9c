package dsim.algorithms.gcd;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.pickle.PythonText;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Warns of members that answer with a pickle which is no OK. The codec accepts such an answer, but the election ignores it. */
final class UnknownAnswers implements AdvisingObserver {

    private static final int WARNINGS_MAX = 3;
    private static final int SHOWN = 100;

    private final Set<Address> asked = new HashSet<>();
    private final Map<Address, String> warnings = new LinkedHashMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND
                && (event.subject() instanceof GroupMessage.Election
                        || event.subject() instanceof GroupMessage.Probe)) {
            asked.add(event.peer());
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof GroupMessage.Reply reply
                && reply.isPickled()
                && asked.contains(event.peer())
                && warnings.size() < WARNINGS_MAX) {
            warnings.putIfAbsent(
                    event.peer(),
                    "dsim could not read the answer of " + event.peer().host() + " as an OK, and has ignored it: "
                            + PythonText.line(Ascii.truncate(reply.text(), SHOWN, "...")) + ".");
        }
    }

    @Override
    public ImmutableList<String> warnings() {
        return ImmutableList.copyOf(warnings.values());
    }
}
