package dsim.scenarios.compile;

import com.google.common.base.Ascii;

/** The types of faults, each a key of an entry in {@code faults:}. */
public enum FaultType {
    CRASH(
            "nodes stop and lose what they had not persisted; with 'for' they restart at its end",
            "{at: 5s, for: 2s, crash: {pick: 2, of: p}}"),
    RESTART(
            "crashed nodes start again, with their persisted state 'kept' or 'lost'",
            "{at: 5s, crash: p1}, {at: 15s, restart: last-crashed, state: lost}"),
    PAUSE("nodes stop and keep their state; messages to them wait", "{at: 5s, for: 2s, pause: p1}"),
    CUT("links deliver nothing, in one or both directions", "{at: 5s, for: 2s, cut: {from: p1, to: p2}}"),
    PARTITION(
            "nodes are split into blocks that cannot reach each other",
            "{at: 5s, for: 2s, partition: {of: p, into: 2}}"),
    HEAL("all cuts and partitions end", "{at: 5s, heal: all}"),
    LOSS("links lose more messages", "{at: 5s, for: 2s, loss: {between: [p, p], p: 20%}}"),
    SLOW("links are slower", "{at: 5s, for: 2s, slow: {between: [p, p], factor: 10}}"),
    DUPLICATE("links deliver more messages twice", "{at: 5s, for: 2s, duplicate: {between: [p, p], p: 20%}}"),
    CLOCK("clocks are set forward or back", "{at: 5s, clock: {node: p1, step: -30s}}"),
    LOSE("a single message is lost, named as reports name it", "{lose: p1->p2 Election#1}"),
    DELAY("a single message takes longer", "{delay: {message: p1->p2 Election#1, by: 300ms}}");

    private final String doc;
    private final String example;

    FaultType(String doc, String example) {
        this.doc = doc;
        this.example = example;
    }

    /** The key in scenarios. */
    @Override
    public String toString() {
        return Ascii.toLowerCase(name());
    }

    /** The description in one line. */
    public String doc() {
        return doc;
    }

    /** One or more example entries of {@code faults:}. */
    public String example() {
        return example;
    }
}
