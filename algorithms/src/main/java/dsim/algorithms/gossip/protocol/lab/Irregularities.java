package dsim.algorithms.gossip.protocol.lab;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.Unknown;
import java.util.HashSet;
import java.util.Set;

/// Reports what other programs do against the protocol, each thing once.
final class Irregularities {

    private static final int SHOWN = 60;

    private final Context<LabMessage, ?> context;
    private final Set<String> reported = new HashSet<>();

    Irregularities(Context<LabMessage, ?> context) {
        this.context = context;
    }

    void check(Address from, LabMessage message) {
        if (message instanceof Unknown unknown) {
            String text = unknown.text();
            report(
                    "a program at " + from.host(),
                    "sends an invalid message: " + (text.length() > SHOWN ? text.substring(0, SHOWN) + "..." : text));
        } else if (!message.form().flaw().isEmpty()) {
            report("a program at " + from.host(), message.form().flaw());
        }
    }

    /// Reports something.
    ///
    /// @param what it does: a verb with its object
    void report(String program, String what) {
        if (reported.add(program + what)) {
            context.emit(new LabObservation.Irregular(program, what));
        }
    }
}
