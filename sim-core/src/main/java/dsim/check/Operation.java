package dsim.check;

import dsim.actor.Observation;
import java.util.Optional;

/// The begin or the end of a client's operation on shared data. A node that acts for clients emits both, so that
/// [Linearizable] can check the history. An operation without an end may or may not have taken effect.
public sealed interface Operation extends Observation {

    /// Identifies the operation among the operations of its node.
    long id();

    /// The key of an observation that begins an operation. It is empty for a register, and for any other observation.
    /// Internal: may change in any release.
    static String keyOf(Object begin) {
        if (!(begin instanceof Operation operation)) {
            return "";
        }
        return switch (operation) {
            case Read read -> read.key();
            case Write write -> write.key();
            case CompareAndSet cas -> cas.key();
            case Remove remove -> remove.key();
            case Done _, Failed _ -> "";
        };
    }

    /// A read begins.
    record Read(long id, String key) implements Operation {}

    /// A write begins.
    record Write(long id, String key, String value) implements Operation {}

    /// A removal begins.
    record Remove(long id, String key) implements Operation {}

    /// A compare-and-set begins. It stores `value` if the key has the value `expected`; an empty one of the two means
    /// that the key has no value.
    record CompareAndSet(long id, String key, Optional<String> expected, Optional<String> value) implements Operation {}

    /// An operation ends, and certainly had no effect. Do not emit this after a timeout, because the effect may still
    /// come. If the client then asks another server, a later [Done] completes the operation after all.
    record Failed(long id) implements Operation {}

    /// An operation ends.
    ///
    /// @param value the result of a read: the value, or empty if there was none. The result of a compare-and-set is
    ///     `true` or `false`, in upper or lower case
    record Done(long id, Optional<String> value) implements Operation {}
}
