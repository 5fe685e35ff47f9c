package dsim.scenarios.show.diagram;

import dsim.trace.TraceEvent.Kind;

/// An event in a diagram.
final class RecordedEvent {

    final long atNanos;
    final Kind kind;
    final int node;

    /// The receiver of a message that is sent.
    final int peer;

    /// The type of a message that is sent, or the reason of a drop.
    final int name;

    final int text;

    /// The number of a message among the messages of its type between the same nodes; 0 if unknown.
    final int number;

    /// Decides whether the event is in a sample.
    final int sample;

    /// The event that sent the message, or that set the timer; this event if there is none.
    RecordedEvent cause = this;

    /// What the algorithm's narrator says about an observation; may be empty.
    String sentence = "";

    /// The position in the diagram; negative if the event was removed.
    int index;

    RecordedEvent(long atNanos, Kind kind, int node, int peer, int name, int text, int number, int sample) {
        this.atNanos = atNanos;
        this.kind = kind;
        this.node = node;
        this.peer = peer;
        this.name = name;
        this.text = text;
        this.number = number;
        this.sample = sample;
    }

    boolean isMessage() {
        return cause.kind == Kind.SEND;
    }
}
