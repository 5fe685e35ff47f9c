package dsim.algorithms.election;

import com.google.common.base.Ascii;

/**
 * What an election belongs to.
 *
 * @param node the node that has joined, failed or returned; for a false alarm, the leader that was still running
 */
record Occasion(Kind kind, String node) {

    enum Kind {
        START("at the start"),
        JOIN("when NODE joins"),
        CRASH("after NODE's crash"),
        WITHDRAWAL("after NODE withdraws"),
        RESTART("after NODE's restart"),
        PAUSE("during NODE's pause"),
        RESUMPTION("after NODE's pause"),
        FALSE_ALARM("after a false alarm"),
        /** The leader is another program, so nothing shows whether it has crashed. */
        SILENCE("after NODE misses its leader"),
        OTHER_PROGRAM("because of another program");

        private final String phrase;

        Kind(String phrase) {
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
}
