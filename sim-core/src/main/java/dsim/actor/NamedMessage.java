package dsim.actor;

/// A message that states its own type, such as a record with the serialized bytes of an existing project's message.
/// Reports, counts, diagrams and faults use that name instead of the name of its class.
public interface NamedMessage {

    /// A word of letters, digits and underscores, such as `AppendEntries`.
    String type();
}
