package dsim.check;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.Observation;
import java.util.Collection;

/// Standard properties of distributed algorithms. Nodes emit [events][Event], and the conditions judge them across
/// nodes. An algorithm offers one in its description: `.check("agreement", "no two decisions differ", run ->
/// Property.agreement())`. A condition is [vacuous][Condition#isVacuous] until it has seen events that could have
/// contradicted it, such as the decisions of two nodes for one key.
public final class Property {

    private Property() {}

    /// An observation that these conditions examine.
    public sealed interface Event extends Observation {

        /// The line of output that the event was read from, which explanations quote; empty if there is none.
        String line();

        /// The subject of the event. Events that can contradict each other, such as the decisions for one key, have the
        /// same topic.
        String topic();

        /// How the timeline of a failure tells the event after the name of its node, such as `decides red for 3`.
        String narration();
    }

    private static String forKey(String key) {
        return key.isEmpty() ? "" : " for " + key;
    }

    private static String inThread(String thread) {
        return thread.isEmpty() ? "" : " in thread " + thread;
    }

    /// A node has decided.
    ///
    /// @param key what the decision is about, such as a slot of a log; empty if there is only one decision
    public record Decided(String key, String value, String line) implements Event {

        public Decided(String key, String value) {
            this(key, value, "");
        }

        @Override
        public String topic() {
            return "decision " + key;
        }

        @Override
        public String narration() {
            return "decides " + value + forKey(key);
        }

        @Override
        public String toString() {
            return "decided " + value + forKey(key);
        }
    }

    /// A node has delivered a message to its application.
    ///
    /// @param message identifies the message among all of the run
    public record Delivered(String message, String line) implements Event {

        public Delivered(String message) {
            this(message, "");
        }

        @Override
        public String topic() {
            return "delivery";
        }

        @Override
        public String narration() {
            return "delivers " + message;
        }

        @Override
        public String toString() {
            return "delivered " + message;
        }
    }

    /// A [Decided] of a thread, for a node whose threads are the processes of the algorithm.
    public record DecidedBy(String thread, Decided decision) implements Event {

        @Override
        public String line() {
            return decision.line();
        }

        @Override
        public String topic() {
            return decision.topic();
        }

        @Override
        public String narration() {
            return decision.narration() + inThread(thread);
        }

        @Override
        public String toString() {
            return "thread " + thread + " " + decision;
        }
    }

    /// A [Delivered] of a thread, for a node whose threads are the processes of the algorithm.
    public record DeliveredBy(String thread, Delivered delivery) implements Event {

        @Override
        public String line() {
            return delivery.line();
        }

        @Override
        public String topic() {
            return delivery.topic();
        }

        @Override
        public String narration() {
            return delivery.narration() + inThread(thread);
        }

        @Override
        public String toString() {
            return "thread " + thread + " " + delivery;
        }
    }

    /// A node has acquired a lock.
    ///
    /// @param holder distinguishes the holders within one node, such as threads; empty for the node itself
    public record Acquired(String lock, String holder, String line) implements Event {

        public Acquired(String lock) {
            this(lock, "", "");
        }

        @Override
        public String topic() {
            return "lock " + lock;
        }

        @Override
        public String narration() {
            return "acquires " + lock + inThread(holder);
        }

        @Override
        public String toString() {
            return "acquired " + lock;
        }
    }

    /// A node has released a lock.
    ///
    /// @param holder as in [Acquired]
    public record Released(String lock, String holder, String line) implements Event {

        public Released(String lock) {
            this(lock, "", "");
        }

        @Override
        public String topic() {
            return "lock " + lock;
        }

        @Override
        public String narration() {
            return "releases " + lock + inThread(holder);
        }

        @Override
        public String toString() {
            return "released " + lock;
        }
    }

    /// A node reports its present state, such as the value of its replica.
    ///
    /// @param key the part of the state that has this value; empty for the whole state
    public record HasState(String key, String value, String line) implements Event {
        public HasState(String key, String value) {
            this(key, value, "");
        }

        @Override
        public String topic() {
            return "state " + key;
        }

        @Override
        public String narration() {
            return "has the state " + value + forKey(key);
        }

        @Override
        public String toString() {
            return "reported the state " + value + forKey(key);
        }
    }

    /// A node has issued a value that must be unique in the run, such as an identifier.
    public record Issued(String value, String line) implements Event {
        public Issued(String value) {
            this(value, "");
        }

        @Override
        public String topic() {
            return "value " + value;
        }

        @Override
        public String narration() {
            return "issues " + value;
        }

        @Override
        public String toString() {
            return "issued " + value;
        }
    }

    /// A node is the leader of a term.
    public record Elected(String term, String line) implements Event {
        public Elected(String term) {
            this(term, "");
        }

        @Override
        public String topic() {
            return "term " + term;
        }

        @Override
        public String narration() {
            return "claims term " + term;
        }

        @Override
        public String toString() {
            return "led term " + term;
        }
    }

    /// No two decisions for a key differ, not even the decisions of one node before and after a restart.
    public static Condition agreement() {
        return new Agreement();
    }

    /// No two nodes deliver two messages in different orders. A node's order begins again when it restarts.
    public static Condition sameOrder() {
        return new SameOrder();
    }

    /// Every member that has stayed up has delivered, once, what any node has delivered. This is false while a message
    /// is on its way, and true before the first one, so it suits [Finally].
    public static Condition exactlyOnce(Collection<Address> members) {
        return new ExactlyOnce(ImmutableSet.copyOf(members));
    }

    /// No lock ever has two holders. A crash releases the locks of its node; a pause does not. Vacuous if no time
    /// passes in any section.
    public static Condition mutualExclusion() {
        return new MutualExclusion();
    }

    /// The last states of all running members are equal, key by key. A paused member is not compared, and a restarted
    /// member has to report its state again. This is false while an update is on its way, so it suits [Finally] and
    /// [Eventually].
    public static Condition sameState(Collection<Address> members) {
        return new SameState(ImmutableSet.copyOf(members));
    }

    /// No value is issued twice, not even by one node before and after a restart.
    public static Condition unique() {
        return new Unique();
    }

    /// No two nodes lead in the same term. This is vacuous until two of the members have started, and a term has had a
    /// leader.
    public static Condition oneLeaderPerTerm(Collection<Address> members) {
        return new OneLeaderPerTerm(ImmutableSet.copyOf(members));
    }
}
