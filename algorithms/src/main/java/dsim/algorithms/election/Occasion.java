package dsim.algorithms.election;

import com.google.common.base.Ascii;

/**
 * What an election belongs to.
 *
 * @param node the node that has joined, failed or returned; for a partition or a false alarm, the leader that was still running
 */
record Occasion(Kind kind, String node) {

    enum Kind {
        START("at the start", "at the start"),
        JOIN("when NODE joins", "when nodes join"),
        CRASH("after NODE's crash", "after crashes"),
        WITHDRAWAL("after NODE withdraws", "after withdrawals"),
        RESTART("after NODE's restart", "after restarts"),
        PAUSE("during NODE's pause", "during pauses"),
        RESUMPTION("after NODE's pause", "after pauses"),
        PARTITION("in a partition", "in partitions"),
        FALSE_ALARM("after a false alarm", "after false alarms"),
        /** The leader is another program, so nothing shows whether it has crashed. */
        SILENCE("after NODE misses its leader", "after nodes miss their leader"),
        OTHER_PROGRAM("because of another program", "because of other programs");

        private final String phrase;

        /** The phrase for several elections. */
        final String plural;

        Kind(String phrase, String plural) {
            this.plural = plural;
            this.phrase = phrase;
        }

        /** The name in tables and in JSON. */
        String word() {
            return Ascii.toLowerCase(name()).replace('_', ' ');
        }
    }

    /** The occasion in a sentence, such as {@code after p7's crash}. */
    String phrase() {
        return kind.phrase.replace("NODE", node);
    }

    /** Whether the node has really become unavailable. */
    boolean isFailure() {
        return kind == Kind.CRASH || kind == Kind.WITHDRAWAL || kind == Kind.PAUSE || kind == Kind.PARTITION;
    }
}
