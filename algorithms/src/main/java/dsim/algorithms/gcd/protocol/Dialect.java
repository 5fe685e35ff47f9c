package dsim.algorithms.gcd.protocol;

import java.util.Arrays;
import java.util.Optional;

/// The wording of a term, as its handout and published programs have it: the defaults of a [MessageFormat].
public enum Dialect {
    F19("JOIN", Answering.MEMBERS, Announcing.MEMBERS),
    F20("JOIN", Answering.MEMBERS, Announcing.MEMBERS),
    F22("JOIN", Answering.MEMBERS, Announcing.MEMBERS),
    F23("JOIN", Answering.TEXT, Announcing.LEADER),
    F24("BEGIN", Answering.TEXT, Announcing.IDENTITY, Asking.TRIPLE, Asking.IDENTITY),
    F25("HOWDY", "BEGIN", "ELECT", "GOT_IT", "I_AM_LEADER", Answering.TEXT, Announcing.IDENTITY),
    /// Requests and greetings have the verbs of any term, and members imitate the programs that they hear.
    ANY("JOIN", Answering.MEMBERS, Announcing.MEMBERS);

    final String join;
    final String hello;
    public final String election;
    final String ok;
    public final String coordinator;
    final Answering answering;
    final Announcing announcing;

    /// The shape of elections.
    final Asking asking;

    /// Another shape of elections that published programs of the term use.
    final Optional<Asking> otherAsking;

    Dialect(String join, Answering answering, Announcing announcing, Asking... asking) {
        this(join, "HELLO", "ELECTION", "OK", "COORDINATOR", answering, announcing, asking);
    }

    Dialect(
            String join,
            String hello,
            String election,
            String ok,
            String coordinator,
            Answering answering,
            Announcing announcing,
            Asking... asking) {
        this.join = join;
        this.hello = hello;
        this.election = election;
        this.ok = ok;
        this.coordinator = coordinator;
        this.answering = answering;
        this.announcing = announcing;
        this.asking = asking.length == 0 ? Asking.MEMBERS : asking[0];
        this.otherAsking = Arrays.stream(asking).skip(1).findFirst();
    }
}
