package dsim.algorithms.gcd.live;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.pickle.PythonText;
import dsim.trace.TraceEvent;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// The warnings of `serve gcd`. They name refused pickles, because most clients take a refusal for the list of members.
public final class ServerWarnings implements AdvisingObserver {

    private static final int REFUSALS_MAX = 3;
    private static final int SHOWN = 100;

    private final OrderConflicts conflicts = new OrderConflicts();
    private final Set<String> refusals = new LinkedHashSet<>();
    private final String daemon;

    /// Follows the refusals of one node. A member that only greets refuses every ELECTION, also in a healthy group.
    public ServerWarnings(String daemon) {
        this.daemon = daemon;
    }

    @Override
    public void on(TraceEvent event) {
        conflicts.on(event);
        if (event.kind() == TraceEvent.Kind.DELIVER
                && event.node().host().equals(daemon)
                && event.subject() instanceof GroupMessage.InvalidRequest request
                && request.foreignBytes().isEmpty()
                && refusals.size() < REFUSALS_MAX) {
            refusals.add(daemon + " has refused a request, so its client got only this string: "
                    + PythonText.line(Ascii.truncate(request.answer().text(), SHOWN, "...")) + ".");
        }
    }

    @Override
    public Optional<String> doubt() {
        return conflicts.doubt();
    }

    @Override
    public ImmutableList<String> warnings() {
        return ImmutableList.copyOf(Iterables.concat(conflicts.warnings(), refusals));
    }
}
