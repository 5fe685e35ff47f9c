package dsim.trace;

/// A value whose class a user has written. Reports show its fields, and do not call its `toString`, which could do
/// anything.
public interface Inspected {

    /// The type and the fields in the form of a record's `toString`, but of bounded length. The unusual name cannot
    /// clash with a component of the user's record.
    String inspectedByDsim();

    /// The text of an event's subject, or of the content of a message.
    static String textOf(Object subject) {
        return subject instanceof Inspected value ? value.inspectedByDsim() : subject.toString();
    }
}
