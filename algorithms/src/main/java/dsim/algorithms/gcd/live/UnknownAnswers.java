package dsim.algorithms.gcd.live;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.gcd.protocol.GcdServer;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.gcd.wire.GroupCodec;
import dsim.algorithms.pickle.PythonText;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Warns of members that answer with a pickle which is no OK. The codec accepts such an answer, but the election
/// ignores it. The members of lab 1 get one warning together.
final class UnknownAnswers implements AdvisingObserver {

    private static final int WARNINGS_MAX = 3;
    private static final int SHOWN = 100;
    private static final String START_BOTS =
            " For members that elect, start the GCD with 'dsim serve gcd --bots 2' in place of --members.";

    private final Set<Address> asked = new HashSet<>();
    private final Map<Address, String> warnings = new LinkedHashMap<>();
    private boolean hasGreeters;

    /// Whether dsim's GCD lists members that have never joined. The strongest member asks nobody, so it has no other
    /// sign of greeters.
    private boolean hasListedMembers;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND
                && (event.subject() instanceof GroupMessage.Election
                        || event.subject() instanceof GroupMessage.Probe)) {
            asked.add(event.peer());
        } else if (event.subject() instanceof GroupMessage.Members list) {
            hasListedMembers = list.members().containsKey(GcdServer.FIRST_LISTED);
        } else if (event.subject() instanceof GroupMessage.Reply reply
                && reply.text().startsWith(GroupCodec.NO_GREETING)
                && asked.contains(event.peer())) {
            hasGreeters = true;
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof GroupMessage.Reply reply
                && reply.isPickled()
                && !reply.equals(GroupMessage.Reply.NOT_READY)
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
        ImmutableList.Builder<String> all = ImmutableList.builder();
        if (hasGreeters) {
            all.add("Some members only greet, as in lab 1, and take no part in elections." + START_BOTS);
        } else if (hasListedMembers && asked.isEmpty()) {
            all.add("The GCD lists members that probably only greet, as in lab 1." + START_BOTS);
        }
        return all.addAll(warnings.values()).build();
    }
}
