package dsim.check;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;

/// The events after which an [Eventually] must hold.
///
/// @param word `start` of the run; `crash`, `restart`, `pause` or `resume` of a node; `heal` (the end of a fault with a
///     duration); `calm` (all faults are over); the kind of a fault, such as `partition`; or the first word of a text
///     that you have given a fault
public record Trigger(String word) {

    public static final Trigger START_OF_RUN = new Trigger("start");

    /// All faults are over. A later loss or delay of a single message restarts the calm.
    public static final Trigger CALM = new Trigger("calm");

    /// The kinds of events that may be triggers.
    static final ImmutableSet<Kind> KINDS =
            Sets.immutableEnumSet(Kind.CRASH, Kind.START, Kind.PAUSE, Kind.RESUME, Kind.FAULT, Kind.FAULT_END);

    boolean isCalm() {
        return word.equals(CALM.word);
    }

    boolean isStartOfRun() {
        return word.equals(START_OF_RUN.word);
    }

    /// Whether an event is such a trigger.
    public boolean isAt(TraceEvent event) {
        return switch (word) {
            case "start" -> false;
            case "crash" -> event.kind() == Kind.CRASH;
            case "restart" -> event.kind() == Kind.START && !event.subject().equals(1);
            case "pause" -> event.kind() == Kind.PAUSE;
            case "resume" -> event.kind() == Kind.RESUME;
            case "heal" -> event.kind() == Kind.FAULT_END;
            case "calm" -> event.kind() == Kind.FAULT;
            default ->
                event.kind() == Kind.FAULT
                        && (event.faultKind().equals(word)
                                || event.subject().toString().startsWith(word));
        };
    }
}
