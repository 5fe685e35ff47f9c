package dsim.algorithms.election.history;

import com.google.common.base.Ascii;
import java.util.Collection;

/// What an election belongs to.
///
/// @param node the node that has joined, failed or returned; for a partition or a false alarm, the leader that was
///     still running
public record Occasion(Kind kind, String node) {

    public enum Kind {
        START("at the start", "at the start"),
        JOIN("when NODE joins", "when nodes join"),
        CRASH("after NODE's crash", "after crashes"),
        WITHDRAWAL("after NODE withdraws", "after withdrawals"),
        RESTART("after NODE's restart", "after restarts"),
        PAUSE("during NODE's pause", "during pauses"),
        RESUMPTION("after NODE's pause", "after pauses"),
        PARTITION("in a partition", "in partitions"),
        HEALING("after a partition ends", "after partitions end"),
        REQUEST("when NODE is told to elect", "when nodes are told to elect"),
        /// A node has given up a leader that was running and reachable.
        FALSE_ALARM("after a false alarm", "after false alarms"),
        /// The leader is another program, so nothing shows whether it has crashed.
        SILENCE("after NODE misses its leader", "after nodes miss their leader"),
        OTHER_PROGRAM("because of another program", "because of other programs"),
        /// The events show no reason.
        UNKNOWN("without a known cause", "without a known cause");

        private final String phrase;
        private final String plural;

        Kind(String phrase, String plural) {
            this.plural = plural;
            this.phrase = phrase;
        }

        /// The phrase for several occasions.
        public String plural() {
            return plural;
        }

        /// The name in tables and in JSON.
        public String word() {
            return Ascii.toLowerCase(name()).replace('_', ' ');
        }
    }

    /// Occasions of one kind in a sentence, such as `after p7's crash` or `after crashes`.
    static String phrase(Collection<Occasion> alike) {
        Occasion first = alike.iterator().next();
        return alike.size() == 1 ? first.kind.phrase.replace("NODE", first.node) : first.kind.plural;
    }

    boolean changesMembers() {
        return kind == Kind.JOIN || kind == Kind.CRASH || kind == Kind.RESTART;
    }

    /// Whether the node has really become unavailable.
    boolean isFailure() {
        return kind == Kind.CRASH || kind == Kind.WITHDRAWAL || kind == Kind.PAUSE || kind == Kind.PARTITION;
    }
}
